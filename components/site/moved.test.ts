import assert from 'node:assert/strict';
import { test } from 'node:test';
import { readBook } from '../../runner/book/compile.ts';
import { bookFolder, step } from '../../runner/book/testing/books.ts';
import { CHECKOUT } from '../../runner/state.ts';
import { movedAnchors, readReleased } from './moved.ts';

const page = (title: string, text: string): string => `---\ntitle: ${title}\n---\n\n${text}\n`;

test('a released anchor leads to a heading, a page, or a step, and is lost if that is gone', async t => {
  const book = await readBook(
    bookFolder(t, {
      'content/docs/one/01-a.mdx': page('A', '## Start it'),
      'content/docs/one/02-b.mdx': page('B', `## Map\n\n${step('take', 'x')}`),
    }),
  );
  const released = {
    'one/a': { 'start-it': true, map: 'one/b/#map', disks: 'one/b/', 'take-it': 'take', renamed: true },
    'one/b': { card: '#map', twice: '#gone', retired: 'gone' },
    'one/c': { map: 'one/b/#map' },
  } as const;
  assert.deepEqual(movedAnchors(book, released), {
    moved: {
      'one/a': { map: 'one/b/#map', disks: 'one/b/', 'take-it': 'one/b/#step-take' },
      'one/b': { card: 'one/b/#map' },
    },
    lost: ['/one/a/#renamed', '/one/b/#twice', '/one/b/#retired', '/one/c/#map'],
  });
});

test('a chapter’s first page leads to the anchors of its other pages', async t => {
  const book = await readBook(
    bookFolder(t, {
      'content/book.yaml': 'parts: [{ slug: one, chapters: [{ slug: a, pages: [{ slug: b }] }] }]',
      'content/docs/one/a.mdx': page('A', 'text'),
      'content/docs/one/b.mdx': page('B', '## Map'),
    }),
  );
  assert.deepEqual(movedAnchors(book, { 'one/b': { card: '#map' } }).moved['one/a'], {
    card: 'one/b/#map',
    map: 'one/b/#map',
  });
});

test('every anchor of a released edition of this book still leads to its text', async () => {
  const { moved, lost } = movedAnchors(await readBook(CHECKOUT), readReleased(CHECKOUT));
  assert.deepEqual(lost, [], `give these their new places in content/released.json: ${lost.join(' ')}`);
  assert.match(moved['many-machines/scale-out']?.['a-fourth-machine'] ?? '', /scale-out-fourth\//);
  assert.match(moved['many-machines/scale-out']?.['files-without-waiting'] ?? '', /scale-out-files\//);
});
