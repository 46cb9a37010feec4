import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { tempFolder } from '../../base/testing/temp-folder.ts';
import { fullState } from '../../cluster/pki/testing/lab.ts';
import { assertFails, kfsIn } from '../../cluster/testing/kfs.ts';
import { PLAN } from '../../cluster/testing/plan.ts';

const state = tempFolder();
const kfs = kfsIn(state);

test('without a plan nothing is made', () => assertFails(kfs('pki', 'init'), 3, /there is no plan/));

test('init tells what it made, and a second time that there is nothing to do', () => {
  writeFileSync(join(state, 'cluster.yaml'), PLAN);
  const made: { file: string }[] = JSON.parse(kfs.ok('pki', 'init', '--json'));
  assert.equal(made.filter(({ file }) => file.endsWith('.crt')).length, 32); // 25, and 7 copies
  assert.match(kfs.ok('pki', 'init'), /^nothing to do/);
});

test('a part or a machine that does not exist is a wrong usage, and the right ones are named', () => {
  assertFails(kfs('pki', 'init', 'roots'), 2, /`roots` doesn't exist[\s\S]*root, authorities/);
  assertFails(kfs('pki', 'init', '--machine', 'n9'), 2, /`n9` doesn't exist/);
});

test('show lists every certificate, for a person and for a program', () => {
  assert.match(
    kfs.ok('pki', 'show'),
    /machines\/n1\/etcd\/server\.crt +3649 days +CN=n1\.kfs\.internal · server\+client/,
  );
  assert.equal(JSON.parse(kfs.ok('pki', 'show', '--json')).length, 25);
});

test('show fails when a certificate cannot be read', () => {
  const file = join(state, 'pki', 'people', 'admin.crt');
  const kept = readFileSync(file);
  writeFileSync(file, 'no certificate');
  const { exitCode, stdout } = kfs('pki', 'show');
  writeFileSync(file, kept);
  assert.equal(exitCode, 1);
  assert.match(stdout, /people\/admin\.crt +can't be read/);
});

test('a backup takes its passphrase from standard input, and goes back into an empty place', t => {
  const [file, input] = [join(state, 'backup.pem'), 'correct horse battery staple\n'];
  kfsIn(state, { input }).ok('pki', 'backup', file);
  const elsewhere = kfsIn(tempFolder(t), { input });
  elsewhere.ok('pki', 'restore', file);
  assert.match(elsewhere.ok('pki', 'init'), /^nothing to do/);
});

test('a passphrase is what a person would type again, however its file was saved', t => {
  const words = 'correct horse bättery staple';
  const { root } = fullState();
  const [file, phrase] = [join(root, 'backup.pem'), join(root, 'phrase.txt')];
  const backupFrom = (bytes: Buffer) => {
    writeFileSync(phrase, bytes);
    return kfsIn(root)('pki', 'backup', file, '--passphrase-file', phrase);
  };
  for (const coding of ['latin1', 'utf16le'] as const)
    assertFails(
      backupFrom(Buffer.from(`${words}\n`, coding)),
      2,
      /isn't in UTF-8[\s\S]*save the file as UTF-8/,
    );
  assert.equal(backupFrom(Buffer.from(`\uFEFF${words}\r\n`)).exitCode, 0);
  kfsIn(tempFolder(t), { input: `${words}\n` }).ok('pki', 'restore', file);
});
