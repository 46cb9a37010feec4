import assert from 'node:assert/strict';
import { test } from 'node:test';
import { compileChapter } from './chapter.ts';
import { compileBook } from './compile.ts';
import { lintBook } from './lint.ts';
import { bookFolder, brief, step } from './testing/books.ts';

const [A, B] = ['a'.repeat(64), 'b'.repeat(64)];
const { digest } = compileChapter(step('go', 'true'), 'go.mdx').steps[0]!;

test("a page lists other pages' former digests, and lint finds those that lead nowhere", async t => {
  const dir = bookFolder(t, {
    '1-go.mdx': `---\ntitle: Go\n---\n\n${step('go', 'true')}`,
    '2-past.mdx': `---\ntitle: Past\nequivalent:\n  ${A}: ${digest}\n  abc: ${digest}\n  ${B}: ${A}\n---\n`,
  });
  assert.equal((await compileBook(dir)).equivalent?.[A], digest);
  assert.deepEqual(brief((await lintBook(dir, { variables: [] })).findings), [
    "2-past.mdx:5:1 equivalent: `abc` isn't a digest",
    '2-past.mdx:6:1 equivalent: no step has the second of these digests',
  ]);
});
