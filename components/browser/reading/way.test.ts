import assert from 'node:assert/strict';
import { test } from 'node:test';
import { around, continuation, stopsOf } from './way.ts';

const all = ['trace', 'a', 'depth', 'b', 'exercises', 'metrics', 'glossary'].map(slug => ({
  slug,
  title: slug,
  chapter: slug,
  number: '',
}));
const ending = { title: 'Trace', page: 'trace', anchor: 'own', command: '' };
const route = { name: 'r', title: 'R', pages: ['a', 'b', 'trace', 'exercises'], ending };
const stops = stopsOf(all, route);

test("the plan's further pages come before the route's ending", () =>
  assert.deepEqual(
    stopsOf(all, route, ['metrics', 'b']).map(({ path }) => path),
    ['a/', 'b/', 'metrics/', 'trace/#own', 'exercises/'],
  ));

test('a page beside the route leads back to it, and a page after it does not', () => {
  const ways = (slug: string, isStop: boolean) => {
    const found = around(all, stops, slug, isStop);
    return found && `${found.prev?.slug} ${found.next?.slug}`;
  };
  assert.equal(ways('depth', false), 'a b');
  assert.equal(ways('trace', true), 'b exercises');
  assert.equal(ways('trace', false), 'undefined a');
  assert.equal(ways('exercises', true), 'trace undefined');
  assert.deepEqual([ways('glossary', false), ways('trouble', false)], [undefined, undefined]);
});

test('a reader continues at the last page, or the next one without a tick', () => {
  const at = (done: string[], last?: string) => continuation(stops, done, last)?.slug;
  assert.deepEqual(
    [at([]), at([], 'b'), at(['b'], 'b'), at(['exercises'], 'exercises'), at(route.pages), at([], 'gone')],
    ['a', 'b', 'trace', 'a', undefined, 'a'],
  );
});
