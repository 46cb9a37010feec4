import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { tempFolder } from '../../base/testing/temp-folder.ts';
import { PLAN } from '../../cluster/pki/testing/lab.ts';
import { CHECKOUT } from '../../runner/state.ts';

const state = tempFolder();
const folders = tempFolder();

/** The command as a person would give it; `input` is standard input. */
function kfs(args: string[], { input = '', folder = state } = {}) {
  const program = join(CHECKOUT, 'cli', 'main.ts');
  return spawnSync(process.execPath, [program, '--state', folder, 'pki', ...args], {
    input,
    encoding: 'utf8',
  });
}

test('without a plan nothing is made', () => {
  const { status, stderr } = kfs(['init']);
  assert.equal(status, 3);
  assert.match(stderr, /there is no plan/);
});

test('init tells what it made, and a second time that there is nothing to do', () => {
  writeFileSync(join(state, 'cluster.yaml'), PLAN);
  const first = kfs(['init', '--json']);
  assert.equal(first.status, 0, first.stderr);
  assert.equal(
    JSON.parse(first.stdout).filter(({ file }: { file: string }) => file.endsWith('.crt')).length,
    32, // 25, and 7 copies
  );
  assert.match(kfs(['init']).stdout, /^nothing to do/);
});

test('a part or a machine that does not exist is a wrong usage, and the right ones are named', () => {
  const part = kfs(['init', 'roots']);
  assert.equal(part.status, 2);
  assert.match(part.stderr, /`roots` doesn't exist[\s\S]*root, authorities/);
  assert.equal(kfs(['init', '--machine', 'n9']).status, 2);
});

test('show lists every certificate, for a person and for a program', () => {
  const words = kfs(['show']);
  assert.equal(words.status, 0);
  assert.match(
    words.stdout,
    /machines\/n1\/etcd\/server\.crt +3649 days +CN=n1\.kfs\.internal · server\+client/,
  );
  assert.equal(JSON.parse(kfs(['show', '--json']).stdout).length, 25);
});

test('show fails when a certificate cannot be read', () => {
  const file = join(state, 'pki', 'people', 'admin.crt');
  const kept = readFileSync(file);
  writeFileSync(file, 'no certificate');
  const { status, stdout } = kfs(['show']);
  writeFileSync(file, kept);
  assert.equal(status, 1);
  assert.match(stdout, /people\/admin\.crt +can't be read/);
});

test('a backup takes its passphrase from standard input, and goes back into an empty place', () => {
  const file = join(state, 'backup.pem');
  const saved = kfs(['backup', file], { input: 'correct horse battery staple\n' });
  assert.equal(saved.status, 0, saved.stderr);
  const folder = join(state, 'elsewhere');
  mkdirSync(folder);
  const restored = kfs(['restore', file], { input: 'correct horse battery staple\n', folder });
  assert.equal(restored.status, 0, restored.stderr);
  assert.match(kfs(['init'], { folder }).stdout, /^nothing to do/);
});

test('a passphrase is what a person would type again, however its file was saved', () => {
  const words = 'correct horse bättery staple';
  const backupFrom = (name: string, bytes: Buffer) => {
    const [state, phrase] = [join(folders, name), join(folders, `${name}.txt`)];
    mkdirSync(state);
    writeFileSync(join(state, 'cluster.yaml'), PLAN);
    writeFileSync(phrase, bytes);
    assert.equal(kfs(['init', 'root'], { folder: state }).status, 0);
    return kfs(['backup', join(folders, `${name}.pem`), '--passphrase-file', phrase], { folder: state });
  };
  assert.equal(backupFrom('marked', Buffer.from(`\uFEFF${words}\r\n`)).status, 0);
  const empty = join(folders, 'empty');
  mkdirSync(empty);
  const restored = kfs(['restore', join(folders, 'marked.pem')], { input: `${words}\n`, folder: empty });
  assert.equal(restored.status, 0, restored.stderr);
  for (const coding of ['latin1', 'utf16le'] as const) {
    const refused = backupFrom(coding, Buffer.from(`${words}\n`, coding));
    assert.match(refused.stderr, /isn't in UTF-8[\s\S]*save the file as UTF-8/);
  }
});
