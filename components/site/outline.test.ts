import assert from 'node:assert/strict';
import { test } from 'node:test';
import { contentsOf, type ShownChapter } from './outline.ts';

const page = (slug: string, under = '', ...pages: ShownChapter[]): ShownChapter => ({
  ...{ slug, title: slug, written: true, allowMs: 0, optional: false },
  ...{ ends: '', under, number: '', pages },
});

test('the contents list a page under the heading that it names, and nowhere else', () => {
  const parts = [
    { slug: 'one', title: 'One', chapters: [page('a', '', page('drill', 'Drills'), page('b'))] },
    { slug: 'two', title: 'Two', chapters: [page('c')] },
    { slug: 'end', title: 'End', chapters: [page('guide', 'Two'), page('z')] },
  ];
  const listed = contentsOf({ title: '', parts }).map(
    ({ title, chapters }) => `${title}: ${chapters.flatMap(one => [one, ...one.pages]).map(one => one.slug)}`,
  );
  assert.deepEqual(listed, ['One: a,b', 'Two: c,guide', 'Drills: drill', 'End: z']);
});
