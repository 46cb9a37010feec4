import assert from 'node:assert/strict';
import { test } from 'node:test';
import { readBook } from '../../runner/book/compile.ts';
import { bookFolder, step } from '../../runner/book/testing/books.ts';
import { CHECKOUT } from '../../runner/state.ts';
import { movedAnchors, readReleased } from './moved.ts';

const page = (title: string, text: string): string => `---\ntitle: ${title}\n---\n\n${text}\n`;

test('what a chapter’s first page had once leads to the page that has it now', async t => {
  const book = await readBook(
    bookFolder(t, {
      'content/book.yaml': `parts:
  - slug: one
    chapters: [{ slug: a, title: A, pages: [{ slug: a-disks, title: The disks }, { slug: a-end, title: End }] }]
`,
      'content/docs/one/01-a.mdx': page('A', `## Start it\n\n${step('begin', 'x')}`),
      'content/docs/one/011-a-disks.mdx': page('The disks', `## Start it\n\n## Map\n\n${step('take', 'x')}`),
      'content/docs/one/012-a-end.mdx': page('End', '<a id="old"></a>\n\n## Map\n'),
    }),
  );
  const released = {
    'one/a': {
      'start-it': 'begin',
      'take-them': 'take',
      map: 'take',
      gone: 'gone',
      card: '#map',
      lost: '#gone',
    },
  };
  assert.deepEqual(movedAnchors(book, released), {
    'one/a': {
      'take-them': 'one/a-disks/#step-take',
      map: 'one/a-disks/#map',
      card: 'one/a-disks/#map',
      end: 'one/a-end/',
      old: 'one/a-end/#old',
      'step-take': 'one/a-disks/#step-take',
      'the-disks': 'one/a-disks/',
    },
  });
});

test('every heading of a published edition of this book still leads somewhere', async () => {
  const book = await readBook(CHECKOUT);
  const released = readReleased(CHECKOUT);
  const moved = movedAnchors(book, released);
  const lost = Object.entries(released).flatMap(([chapter, anchors]) => {
    const first = book.chapters.find(({ page }) => page.slug === chapter);
    const here = [
      ...(first?.parsed.headings.map(({ anchor }) => anchor) ?? []),
      ...(first?.parsed.ids ?? []),
    ];
    return Object.keys(anchors)
      .filter(anchor => !here.includes(anchor) && !moved[chapter]?.[anchor])
      .map(anchor => `/${chapter}/#${anchor}`);
  });
  assert.deepEqual(lost, []);
});
