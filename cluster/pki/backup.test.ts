import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import {
  cpSync,
  existsSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { findProgram } from '../../base/host-packages.ts';
import { assertNone } from '../../base/testing/assert-none.ts';
import { standIns } from '../../base/testing/environment.ts';
import type { StatePaths } from '../../runner/state.ts';
import { lab } from '../testing/plan.ts';
import { backup } from './backup.ts';
import { filesBelow } from './files.ts';
import { init } from './init.ts';
import { restore } from './restore.ts';
import { emptyState, fullState, openssl, refused } from './testing/lab.ts';

const PASSPHRASE = 'correct horse battery staple';
const knows = async () => PASSPHRASE;
const mustNotAsk = async () => assert.fail('it asked for the passphrase');

const state = fullState();
const file = join(state.root, 'backup.pem');
writeFileSync(state.plan, 'name: lab\n');
await backup(state, file, knows);

const contents = (folder: string): Record<string, string> =>
  Object.fromEntries(filesBelow(folder).map(path => [path, readFileSync(join(folder, path), 'utf8')]));

test('plain openssl and tar open a backup, without this program', () => {
  const folder = emptyState().root;
  writeFileSync(join(folder, 'passphrase'), `${PASSPHRASE}\n`);
  const args = ['cms', '-decrypt', '-inform', 'PEM', '-in', file, '-inkey', file];
  execFileSync('openssl', [...args, '-passin', `file:${folder}/passphrase`, '-out', join(folder, 'all.tar')]);
  execFileSync('tar', ['--extract', '--file', join(folder, 'all.tar'), '--directory', folder]);
  assert.deepEqual(contents(join(folder, 'pki')), contents(state.pki));
  assert.equal(readFileSync(join(folder, 'ssh', 'id_ed25519'), 'utf8'), readFileSync(state.sshKey, 'utf8'));
  assert.equal(readFileSync(join(folder, 'cluster.yaml'), 'utf8'), 'name: lab\n');
});

test('nothing secret can be read in a backup, and others cannot read even that', () => {
  const sealed = readFileSync(file, 'utf8');
  assert.deepEqual(sealed.match(/-----BEGIN .*-----/g), [
    '-----BEGIN ENCRYPTED PRIVATE KEY-----',
    '-----BEGIN CMS-----',
  ]);
  assert.equal(statSync(file).mode & 0o777, 0o600);
  const algorithms = openssl('cms', '-cmsout', '-print', '-noout', '-inform', 'PEM', '-in', file).output;
  assert.match(algorithms, /id-smime-ct-authEnvelopedData/);
  assert.match(algorithms, /aes-256-gcm/);
  assert.match(openssl('asn1parse', '-in', file).output, /:scrypt/);
});

test('restored into an empty place everything is as it was, and there is nothing to do', async () => {
  const other = emptyState();
  const written = await restore(other, file, [], knows);
  assert.equal(written.length, filesBelow(state.pki).length + 4);
  assert.deepEqual(contents(other.pki), contents(state.pki));
  assert.deepEqual(init(lab(), other), []);
  assertNone(filesBelow(other.root), path => path.startsWith('.'));
});

test('a later backup needs no passphrase, and the same one opens it', async () => {
  const later = join(state.root, 'later.pem');
  await backup(state, later, mustNotAsk);
  await restore(emptyState(), later, [], knows);
});

test('keys that are there are never overwritten', async () => {
  const before = contents(state.pki);
  await assert.rejects(restore(state, file, [], mustNotAsk), refused(/there are keys in .* already/));
  const other = fullState();
  rmSync(join(other.pki, 'root'), { recursive: true });
  init(lab(), other, { parts: ['root'] });
  await assert.rejects(
    restore(other, file, ['root/ca.key'], knows),
    refused(/is there already, and differs/),
  );
  assert.deepEqual(contents(state.pki), before);
});

test('the root key alone comes back from a backup', async () => {
  const other = copyOfState();
  const key = readFileSync(join(other.pki, 'root', 'ca.key'), 'utf8');
  const own = join(other.root, 'own.pem');
  await backup(other, own, knows);
  rmSync(join(other.pki, 'root', 'ca.key'));
  assert.deepEqual(await restore(other, own, ['root/ca.key'], knows), ['pki/root/ca.key']);
  assert.equal(readFileSync(join(other.pki, 'root', 'ca.key'), 'utf8'), key);
  assert.equal(statSync(join(other.pki, 'root', 'ca.key')).mode & 0o777, 0o600);
  await assert.rejects(restore(other, own, ['root/none.key'], knows), refused(/is not in the backup/));
});

test('a later backup never takes the place of the one that holds the key of the root', async () => {
  const other = copyOfState();
  const first = join(other.root, 'first.pem');
  assert.match(await backup(other, first, knows), /, with the key of the root$/);
  const before = readFileSync(first, 'utf8');
  await backup(other, join(other.root, 'second.pem'), mustNotAsk);
  rmSync(join(other.pki, 'root', 'ca.key'));
  await assert.rejects(backup(other, first, mustNotAsk), refused(/contains the root's key/));
  assert.equal(readFileSync(first, 'utf8'), before);
  const later = join(other.root, 'third.pem');
  assert.match(await backup(other, later, mustNotAsk), /, without the key of the root$/);
  await backup(other, later, mustNotAsk);
  await assert.rejects(restore(other, later, ['root/ca.key'], knows), refused(/is not in the backup/));
  await restore(other, first, ['root/ca.key'], knows);
});

test('a backup that Windows has saved again still opens', async () => {
  const other = emptyState();
  const saved = join(other.root, 'windows.pem');
  writeFileSync(saved, `\uFEFF${readFileSync(file, 'utf8').replaceAll('\n', '\r\n')}`);
  await restore(other, saved, [], knows);
  assert.deepEqual(contents(other.pki), contents(state.pki));
});

test('a wrong passphrase opens nothing', async () => {
  const other = emptyState();
  await assert.rejects(
    restore(other, file, [], async () => 'wrong horse'),
    refused(/the passphrase does not open/),
  );
  assert.equal(existsSync(other.pki), false);
});

test('a backup whose passphrase was read with the mark of its file, as earlier versions did, opens by the words', async () => {
  const old = fullState();
  const sealed = join(old.root, 'old.pem');
  await backup(old, sealed, async () => `\uFEFF${PASSPHRASE}`);
  assert.ok((await restore(emptyState(), sealed, [], knows)).length > 0);
});

test('a backup of which one letter was changed, or the end is missing, is refused whole', async () => {
  const lines = readFileSync(file, 'utf8').split('\n');
  const middle = Math.floor(lines.length / 2);
  const line = lines[middle]!;
  const changed = lines.with(middle, (line.startsWith('A') ? 'B' : 'A') + line.slice(1));
  const cut = [...lines.slice(0, middle), ...lines.slice(-2)];
  const changedKey = lines.with(8, lines[9]!);
  for (const broken of [changed, cut, changedKey, lines.slice(0, 20), lines.slice(0, 1)]) {
    const other = emptyState();
    const bad = join(other.root, 'bad.pem');
    writeFileSync(bad, broken.join('\n'));
    await assert.rejects(restore(other, bad, [], knows), refused(/is damaged/));
    assert.equal(existsSync(other.pki), false);
  }
});

test('a passphrase that can be guessed is refused', async () => {
  const other = fullState();
  await assert.rejects(
    backup(other, join(other.root, 'b.pem'), async () => 'short'),
    refused(/too short/),
  );
  assert.equal(existsSync(join(other.root, 'b.pem')), false);
});

test('where there is nothing to save, it says so', async () => {
  const other = emptyState();
  await assert.rejects(backup(other, join(other.root, 'b.pem'), mustNotAsk), refused(/nothing to save/));
});

test('the passphrase is never on a command line', async t => {
  const other = fullState();
  const log = join(other.root, 'seen');
  const program = standIns(t);
  for (const name of ['openssl', 'tar'])
    program(name, `{ tr '\\0' '\\n' </proc/$$/cmdline; env; } >>${log}\nexec ${findProgram(name)} "$@"`);
  await backup(other, join(other.root, 'b.pem'), knows);
  await restore(emptyState(), join(other.root, 'b.pem'), [], knows);
  const seen = readFileSync(log, 'utf8');
  assert.match(seen, /authenveloped|-decrypt/i);
  assert.ok(!seen.includes(PASSPHRASE) && !seen.includes('PRIVATE KEY'));
});

/** A state that has its backup key already. */
function copyOfState(): StatePaths {
  const copy = emptyState();
  cpSync(state.root, copy.root, { recursive: true });
  return copy;
}

test('files behind links and a plan in another place are saved, and restored to such places', async () => {
  const vault = emptyState().root;
  const linked = { ...copyOfState(), plan: join(vault, 'home.yaml') };
  writeFileSync(linked.plan, 'name: home\n');
  for (const [index, name] of ['pki/root/ca.key', 'pki/etcd', 'pki', 'ssh'].entries()) {
    renameSync(join(linked.root, name), join(vault, `${index}`));
    symlinkSync(join(vault, `${index}`), join(linked.root, name));
  }
  const saved = join(linked.root, 'linked.pem');
  await backup(linked, saved, mustNotAsk);
  rmSync(join(vault, '0'));
  assert.match(await backup(linked, `${saved}.2`, mustNotAsk), /without the key of the root/);
  rmSync(join(vault, '1'), { recursive: true });
  await assert.rejects(backup(linked, saved, mustNotAsk), refused(/etcd is a link/));
  rmSync(vault, { recursive: true });

  const [other, disk] = [{ ...emptyState(), plan: linked.plan }, emptyState().root];
  symlinkSync(disk, other.pki);
  await restore(other, saved, [], knows);
  assert.deepEqual(contents(disk), contents(state.pki));
  assert.equal(readFileSync(other.plan, 'utf8'), 'name: home\n');
});

test('a backup replaces no other file, and a refusal leaves nothing behind', async () => {
  const before = contents(state.root);
  const newRoot = copyOfState();
  rmSync(join(newRoot.pki, 'root'), { recursive: true });
  init(lab(), newRoot, { parts: ['root'] });
  for (const [from, target, why] of [
    [fullState(), file, /backup of other keys/],
    [newRoot, file, /backup of other keys/],
    [state, state.plan, /exists already/],
    [state, state.root, /is a directory/],
    [state, join(state.root, 'new/'), /is a directory/],
    [state, join(state.pki, 'b.pem'), /inside the directory/],
    [state, join(state.plan, 'b.pem'), /cannot/],
  ] as const)
    await assert.rejects(backup(from, target, mustNotAsk), refused(why));
  await assert.rejects(
    backup(state, file, async () => 'quite another row of words', { hasPassphrase: true }),
    refused(/isn't the passphrase of your first backup/),
  );
  assert.deepEqual(contents(state.root), before);
});

test("a backup that couldn't be restored isn't written", async () => {
  const stick = emptyState().root;
  const otherCertificate = readFileSync(join(state.pki, 'etcd/ca.crt'), 'utf8');
  const damage = (text: string) => text.split('\n').with(9, 'A'.repeat(64)).join('\n');
  for (const [name, change, why] of [
    ['root/ca.key', () => '', /ca.key is damaged/],
    ['backup/key.pem', damage, /key.pem is damaged/],
    ['backup/recipient.pem', () => otherCertificate, /can't be read back/],
  ] as const) {
    const other = copyOfState();
    writeFileSync(join(other.pki, name), change(readFileSync(join(other.pki, name), 'utf8')));
    await assert.rejects(backup(other, join(stick, 'b.pem'), knows, { hasPassphrase: true }), refused(why));
    assert.deepEqual(readdirSync(stick), []);
  }
});

test('a backup without checksums, as earlier versions wrote it, is restored and replaced', async () => {
  const other = copyOfState();
  const old = join(other.root, 'backup.pem');
  for (const path of [old, join(other.pki, 'backup/recipient.pem')])
    writeFileSync(path, readFileSync(path, 'utf8').replace(/^SHA-256.*\n/gm, ''));
  await restore(emptyState(), old, [], knows);
  await backup(other, old, mustNotAsk);
});

test("a directory or another file isn't taken for a backup", async () => {
  for (const path of [state.root, state.plan])
    await assert.rejects(restore(emptyState(), path, [], mustNotAsk), refused(/isn't a backup/));
});
