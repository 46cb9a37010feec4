/** What goes to the cluster, and what must not. */
import assert from 'node:assert/strict';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { test } from 'node:test';
import { copyState, programId, SHARED, softwareBundle } from './bundles.ts';

test("the state goes without the root's key and with the paths of the place that it goes to", async () => {
  const folder = mkdtempSync(join(tmpdir(), 'kfs-away-'));
  const [root, draft] = [join(folder, 'state'), join(folder, 'draft')];
  const files = {
    'ssh/config': `IdentityFile "${root}/ssh/id_ed25519"\n`,
    'pki/root/ca.crt': 'certificate',
    'pki/root/ca.key': 'secret',
    'os/network/initrd': 'large',
    'os/n1.ign': 'config',
    'journal/journal.sqlite': 'progress',
    'journal/transcripts/1.raw': 'output',
  };
  try {
    for (const [name, text] of Object.entries(files)) {
      mkdirSync(dirname(join(root, name)), { recursive: true });
      writeFileSync(join(root, name), text);
    }
    mkdirSync(draft);
    assert.deepEqual(await copyState(root, draft), ['ssh', 'pki', 'os', 'journal']);
    const there = Object.keys(files).filter(name => existsSync(join(draft, name)));
    assert.deepEqual(there, ['ssh/config', 'pki/root/ca.crt', 'os/n1.ign', 'journal/journal.sqlite']);
    assert.equal(
      readFileSync(join(draft, 'ssh/config'), 'utf8'),
      `IdentityFile "${SHARED}/ssh/id_ed25519"\n`,
    );
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
});

test('of the software, only what has changed is sent', async () => {
  const mirror = mkdtempSync(join(tmpdir(), 'kfs-away-'));
  const [old, current] = ['a', 'b'].map(digit => digit.repeat(64)) as [string, string];
  try {
    writeFileSync(join(mirror, 'SHA256SUMS'), `${current}  etcd/etcd\n${current}  etcd/etcdctl\n`);
    const there = { 'etcd/etcd': current, 'etcd/etcdctl': old, 'etcd/former': old };
    const { files, outdated } = await softwareBundle(mirror, there);
    assert.deepEqual(files, [`--directory=${mirror}`, 'etcd/etcdctl']);
    assert.deepEqual(outdated, ['etcd/former']);
  } finally {
    rmSync(mirror, { recursive: true, force: true });
  }
});

test('a changed file in a folder of the program makes it another program', () => {
  const folder = mkdtempSync(join(tmpdir(), 'kfs-away-'));
  const file = join(folder, 'runner', 'run', 'step.ts');
  try {
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, 'one');
    const before = programId(folder, ['runner']);
    assert.equal(programId(folder, ['runner']), before);
    writeFileSync(file, 'another');
    assert.notEqual(programId(folder, ['runner']), before);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
});
