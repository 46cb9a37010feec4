import assert from 'node:assert/strict';
import { test } from 'node:test';
import { chosenSteps } from '../run/series/chosen.ts';
import { compileBook } from './compile.ts';
import { namesIn } from './named.ts';
import { directNeeds } from './order.ts';
import { bookFolder, step } from './testing/books.ts';

const page = (title: string, ...ids: string[]): string =>
  `---\ntitle: ${title}\n---\n\n${ids.map(id => step(id, 'x')).join('\n')}`;

const FILES = {
  'content/book.yaml': `parts:
  - slug: one
    title: One
    chapters:
      - { slug: a, title: A, pages: [{ slug: a-disks, title: Disks }, { slug: a-later, title: Later }] }
      - { slug: b, title: B }
`,
  'content/docs/one/01-a.mdx': page('A', 'a1', 'a2'),
  'content/docs/one/011-a-disks.mdx': page('Disks', 'a3', 'a4'),
  'content/docs/one/02-b.mdx': page('B', 'b1'),
};

test('a chapter has the steps of all its pages, and a step needs those above it on any of them', async t => {
  const manifest = await compileBook(bookFolder(t, FILES));
  assert.deepEqual(
    manifest.chapters.map(({ slug, steps, pages }) => [slug, steps, pages.map(each => each.slug)]),
    [
      ['one/a', ['a1', 'a2', 'a3', 'a4'], ['one/a', 'one/a-disks']],
      ['one/b', ['b1'], ['one/b']],
    ],
  );
  const third = manifest.steps.find(({ id }) => id === 'a3') ?? assert.fail();
  assert.deepEqual([third.chapter, third.page], ['one/a', 'one/a-disks']);
  assert.deepEqual(third.heading, { text: 'Disks', anchor: '_top' });
  assert.deepEqual(
    directNeeds(manifest.steps, third).map(need => need.step.id),
    ['a1', 'a2'],
  );
});

test('a chapter’s name means all its pages, and a later page can be named by itself', async t => {
  const manifest = await compileBook(bookFolder(t, FILES));
  const chosen = (what: string[], limits: { from?: string; to?: string } = {}): string =>
    chosenSteps(manifest, { what, ...limits })
      .map(({ id }) => id)
      .join(' ');
  assert.equal(chosen(['one/a']), 'a1 a2 a3 a4');
  assert.equal(chosen(['one/a-disks']), 'a3 a4');
  assert.equal(chosen(['one/a'], { to: 'a2' }), 'a1 a2');
  assert.equal(chosen([], { from: 'one/a-disks' }), 'a3 a4 b1');
  assert.equal(chosen([], { to: 'one/a' }), 'a1 a2 a3 a4');
  assert.equal(chosen([], { from: 'one' }), 'a1 a2 a3 a4 b1');
  assert.throws(() => chosen(['one/a-later']), /no step, page, chapter, or part named one\/a-later/);
  assert.deepEqual(namesIn(manifest), ['one', 'one/a', 'one/a-disks', 'one/b', 'a1', 'a2', 'a3', 'a4', 'b1']);
});
