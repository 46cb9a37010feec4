/** What `kfs run` and `kfs check` print for somebody who returns to a finished book. */
import assert from 'node:assert/strict';
import { existsSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { ownBook } from '../../cluster/testing/kfs.ts';
import { fence } from '../../runner/book/testing/books.ts';

const OUTLINE = 'parts:\n  - { slug: part, title: Part, chapters: [{ slug: one, title: One }] }\n';
const PAGE = `\
${fence('step="first" on="workstation" restarts="web"', 'touch first')}
${fence('check="first"', 'test -e first')}
${fence('step="second" on="workstation"', 'touch second')}
${fence('check="second"', 'if test -e slow; then touch waiting; sleep 60; fi\ntest -e second')}
`;

test('each answer names only what has changed', async t => {
  const { kfs: run, paths } = ownBook(t, PAGE, { 'content/book.yaml': OUTLINE });
  const { work } = paths;
  const kfs = (...words: string[]) => run(...words).stdout.trimEnd();

  assert.match(kfs('run'), /^2 done in /m);
  assert.match(kfs('run'), /^Nothing to do: 2 steps were done earlier, according to the journal/);
  assert.match(kfs('run', '--dry-run'), /^Nothing would run[^\n]*$/);
  assert.match(kfs('check'), /^2 checks passed in [^\n]*$/);

  rmSync(join(work, 'first'));
  const drift = kfs('check');
  assert.match(drift, /first.*check-failed.*2 checks in .*: 1 failed, 1 passed\./s);
  assert.doesNotMatch(drift, /second/);
  assert.match(
    kfs('run', '--dry-run'),
    /^first +workstation +drifted: .*; restarts web\n\nRestarts: web\n1 step/,
  );
  assert.match(kfs('run', '--dry-run', '--verbose'), /^ {2}touch first$/m);
  const [row, ...others] = JSON.parse(kfs('--json', 'run', '--dry-run'));
  assert.deepEqual([row.step, row.host, row.text, others], ['first', 'workstation', 'touch first\n', []]);

  writeFileSync(join(work, 'slow'), '');
  const cut = run.start('check');
  while (!existsSync(join(work, 'waiting'))) await sleep(50, undefined, { signal: t.signal });
  cut.kill('SIGTERM');
  const { exitCode, stdout } = await cut;
  assert.equal(exitCode, 130);
  assert.match(stdout, /^Interrupted after .*incomplete: 0 passed, 2 not checked\.\n$/);
});
