import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { homedir, tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { prepare } from './argv.ts';

const words = (line: string): string[] => line.split(' ');

test('what stands behind the machine, or is the command, belongs to that with all its options', () => {
  for (const [typed, read] of [
    ['lab ssh n1 ls -la --json', 'lab ssh n1 -- ls -la --json'],
    ['--state x lab ssh n1 df --state', '--state x lab ssh n1 -- df --state'],
    ['lab exec curl --state x', 'lab exec -- curl --state x'],
    ['lab exec --json curl -s', 'lab exec --json -- curl -s'],
    // As it was before: options of ours directly behind the machine, and the two dashes.
    ['lab ssh n1 --state x', 'lab ssh n1 --state x'],
    ['lab ssh n1 -- ls -la', 'lab ssh n1 -- ls -la'],
    ['run lab ssh n1 --json', 'run lab ssh n1 --json'],
  ] as const)
    assert.deepEqual(prepare(words(typed)), words(read));
});

test('~ at the beginning of a path is the home, also where the shell has left it', () => {
  assert.deepEqual(prepare(['--state=~/two', 'plan', '--book', '~']), [
    `--state=${homedir()}/two`,
    'plan',
    '--book',
    homedir(),
  ]);
  assert.deepEqual(prepare(words('pki backup ~/x lab~/y')), words(`pki backup ${homedir()}/x lab~/y`));
  for (const kept of ['plan init --ssh-key=~/.ssh/id', 'plan init --ssh-key ~/.ssh/id', 'lab exec -- ls ~/x'])
    assert.deepEqual(prepare(words(kept)), words(kept));
});

test('a home that only a shell knows is refused, and so is a folder ~ that an earlier version has made', t => {
  assert.throws(() => prepare(['--state=~somebody/x', 'run']), {
    code: 'usage',
    next: 'write the full path',
  });
  const [before, here] = [process.cwd(), mkdtempSync(join(tmpdir(), 'kfs-tilde-'))];
  t.after(() => {
    process.chdir(before);
    rmSync(here, { recursive: true });
  });
  process.chdir(here);
  mkdirSync('~/two', { recursive: true });
  assert.throws(() => prepare(['--state=~/two', 'run']), {
    code: 'usage',
    next: `move it there: mv './~/two' '${homedir()}/two'`,
  });
});

test("no command takes - for a file, but another program's words may have it", () => {
  for (const line of [
    'restore file web/files dump.sql --to -',
    'restore file web/files dump.sql --to=-',
    'kubeconfig -',
    'pki backup -',
    'pki restore file --passphrase-file -',
    'record write -',
    'run --junit -',
    'export --out -',
    'build --pdf -',
    'lab screen n1 -',
    '--plan - plan check',
    '--state - status',
  ])
    assert.throws(() => prepare(words(line)), { code: 'usage', message: /standard input or output/ }, line);
  for (const line of [
    'kubeconfig ./-',
    'lab ssh n1 -- tar -cf - .',
    'lab exec -- curl -o -',
    'complete -- run -',
  ])
    assert.deepEqual(prepare(words(line)), words(line));
});
