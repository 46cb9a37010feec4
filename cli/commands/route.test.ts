import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';
import { execa } from 'execa';
import { bookFolder, fence } from '../../runner/book/testing/books.ts';
import { CHECKOUT } from '../../runner/state.ts';

const OUTLINE = `routes:
  - { name: short, title: Short, about: Quick., has: [part] }
  - { name: all, title: All, about: Slow. }
parts:
  - { slug: part, title: Part, chapters: [{ slug: one, title: One }] }
`;
const PAGE = `---\ntitle: One\n---\n
${fence('gate="needed" on="workstation"', 'true')}
${fence('show="taught" on="workstation" optional="lesson"', 'echo "port 80 is taken"; false')}
## What can go wrong

| You see | It means | Do |
|---|---|---|
| \`port 443 is taken\` | Another server runs. | Stop it. |
| \`the disk is full\` | No room. | Delete. |
`;

test('the route decides what run and status mean, and a failed step shows its row', async t => {
  const book = bookFolder(t, { 'content/book.yaml': OUTLINE, 'content/docs/part/one.mdx': PAGE });
  const kfs = async (...words: string[]) => {
    const globals = ['--state', join(book, 'state'), '--book', book];
    const { exitCode, all } = await execa(join(CHECKOUT, 'kfs'), [...globals, ...words], {
      all: true,
      reject: false,
    });
    return `${exitCode}\n${all}`;
  };
  assert.match(await kfs('route', 'shrot'), /^2\n.*name one of short, all/s);
  assert.match(await kfs('run', '--route', 'short'), /^0\n.*1 done/s);
  assert.match(await kfs('status'), /^0\n.*No step is left to do on the route “Short”/s);
  assert.match(await kfs('route', 'all'), /all \(your route\)/);
  const failed = await kfs('run');
  assert.match(failed, /^1\n.*port 443 is taken.*Another server runs\.\n +Stop it\./s);
  assert.doesNotMatch(failed, /No room/);
});
