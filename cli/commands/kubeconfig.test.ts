import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { parse } from 'yaml';
import { replaceFile } from '../../base/replace-file.ts';
import { tempFolder } from '../../base/testing/temp-folder.ts';
import { parsePlan } from '../../cluster/plan/load.ts';
import { ONE } from '../../cluster/plan/testing/plans.ts';
import { kfsIn } from '../../cluster/testing/kfs.ts';

const state = join(tempFolder(), "the reader's state");
replaceFile(join(state, 'cluster.yaml'), ONE);
const { api } = parsePlan(ONE, 'cluster.yaml').plan!;

const kubeconfig = (...words: string[]) => kfsIn(state)('kubeconfig', ...words);

test('without keys, it names the missing one', () => {
  assert.match(kubeconfig().stderr, /kubernetes\/ca.crt is missing/);
});

test('a shell that evaluates the output finds a private file that names the keys', () => {
  for (const file of ['kubernetes/ca.crt', 'people/admin.crt', 'people/admin.key'])
    replaceFile(join(state, 'pki', file), 'SECRET');
  const { stdout: file } = spawnSync('sh', ['-c', `${kubeconfig().stdout}printf %s "$KUBECONFIG"`]);
  const text = readFileSync(file, 'utf8');
  const { clusters, users } = parse(text);
  assert.equal(statSync(file).mode & 0o777, 0o600);
  assert.equal(clusters[0].cluster.server, `https://${api.address}:6443`);
  assert.equal(clusters[0].cluster['tls-server-name'], api.name);
  assert.equal(readFileSync(users[0].user['client-key'], 'utf8'), 'SECRET');
  assert.doesNotMatch(text, /SECRET/);
  assert.equal(JSON.parse(kubeconfig('--json').stdout).file, String(file));
});

test('it overwrites nothing', () => {
  const file = join(state, 'mine');
  writeFileSync(file, 'mine');
  for (const taken of [file, state, '/dev/stdout']) {
    const { exitCode, stdout, stderr } = kubeconfig(taken);
    assert.notEqual(exitCode, 0);
    assert.equal(stdout, '');
    assert.match(
      stderr,
      taken === file ? /exists, and has other contents\n.*name another file/ : /isn't a regular file/,
    );
  }
  assert.equal(readFileSync(file, 'utf8'), 'mine');
});

test("words that were meant for somebody else's file never give the administrator's", () => {
  const mistakes: [string[], RegExp][] = [
    [['--namespace', 'blog'], /add --for NAME/],
    [['--for', 'first', 'last', '--namespace', 'blog'], /quote a name that has spaces/],
    [['--for', '', '--namespace', 'blog'], /isn't a person's name/],
  ];
  for (const [words, message] of mistakes) {
    const { exitCode, stdout, stderr } = kubeconfig(...words);
    assert.deepEqual([exitCode, stdout], [2, '']);
    assert.match(stderr, message);
  }
});
