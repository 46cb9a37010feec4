import assert from 'node:assert/strict';
import { test } from 'node:test';
import { assertFails, ownBook } from '../../cluster/testing/kfs.ts';
import { fence } from '../../runner/book/testing/books.ts';

const OUTLINE = `routes:
  - { name: short, title: Short, about: Quick., has: [part] }
  - { name: all, title: All, about: Slow. }
parts:
  - { slug: part, title: Part, chapters: [{ slug: one, title: One }] }
`;
const PAGE = `\
${fence('gate="needed" on="workstation"', 'true')}
${fence('show="taught" on="workstation" optional="lesson"', 'echo "port 80 is taken"; false')}
## What can go wrong

| You see | It means | Do |
|---|---|---|
| \`port 443 is taken\` | Another server runs. | Stop it. |
| \`the disk is full\` | No room. | Delete. |
`;

test('the route decides what run and status mean, and a failed step shows its row', t => {
  const { kfs } = ownBook(t, PAGE, { 'content/book.yaml': OUTLINE });
  assertFails(kfs('route', 'shrot'), 2, /name one of short, all/);
  assert.match(kfs.ok('run', '--route', 'short'), /1 done/);
  assert.match(kfs.ok('status'), /No step is left to do on the route “Short”/);
  assert.match(kfs.ok('route', 'all'), /all \(your route\)/);
  const { exitCode, stdout } = kfs('run');
  assert.equal(exitCode, 1);
  assert.match(stdout, /port 443 is taken.*Another server runs\.\n +Stop it\./s);
  assert.doesNotMatch(stdout, /No room/);
});
