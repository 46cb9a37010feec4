import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { realpathSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { replaceFile } from '../../base/replace-file.ts';
import { tempFolder } from '../../base/testing/temp-folder.ts';
import { assertFails, kfsIn } from '../../cluster/testing/kfs.ts';

const root = realpathSync(tempFolder());
const kfs = kfsIn(join(root, 'state'), { cwd: root });

function book(name: string, text: string): string {
  replaceFile(join(root, name, 'one', 'a.mdx'), `---\ntitle: A\ndescription: d\n---\n\n${text}\n`);
  return name;
}

const GOOD = '```sh step="go" on="workstation"\necho "$KFS_CLUSTER"\n```\n\n```sh check="go"\ntrue\n```';

test('kfs lint prints each finding with the path from here, and exits with 1', () => {
  const { exitCode, stdout } = kfs('lint', '--book', book('bad', GOOD.replace('CLUSTER', 'CLUSTR')));
  assert.equal(exitCode, 1);
  assert.match(
    stdout,
    /^bad\/one\/a\.mdx:7:7: the plan doesn't define `\$KFS_CLUSTR`; .*; .* \[variable\]\n/,
  );
  assert.match(stdout, /1 chapter, 1 step: 1 finding\n$/);
});

test('kfs lint --json is for programs', () => {
  const { exitCode, stdout } = kfs('lint', '--json', '--book', book('worse', GOOD.replace('true', 'exit')));
  const result = JSON.parse(stdout) as { findings: { rule: string; place: object }[]; chapters: number };
  assert.equal(exitCode, 1);
  assert.deepEqual(
    result.findings.map(({ rule, place }) => [rule, place]),
    [['exit-or-set', { file: 'worse/one/a.mdx', line: 11, column: 1 }]],
  );
  assert.equal(result.chapters, 1);
});

test('kfs lint says nothing of a sound book, and exits with 0', () => {
  assert.equal(kfs.ok('lint', '--book', book('good', GOOD)), '1 chapter, 1 step: no problems\n');
});

test('kfs export writes the scripts of a chapter, and a script runs', () => {
  book('good', GOOD);
  const { exitCode, stdout, stderr } = kfs('export', 'one/a', '--book', 'good', '--out', 'out');
  assert.equal(exitCode, 0, stderr);
  assert.equal(stdout, 'out/one-a/workstation.sh\n');
  assert.match(stderr, /there is no plan/);
  const ran = spawnSync('bash', ['out/one-a/workstation.sh'], {
    cwd: root,
    env: { PATH: process.env.PATH, HOME: root, KFS_CLUSTER: 'x' },
    encoding: 'utf8',
  });
  assert.equal(ran.status, 0, ran.stderr);
  assert.match(ran.stdout, /already done: the check passes/);
  assertFails(kfs('export', 'one/b', '--book', 'good'), 2, /has no chapter one\/b/);
});
