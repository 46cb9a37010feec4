import assert from 'node:assert/strict';
import { hash, randomBytes } from 'node:crypto';
import { constants } from 'node:fs';
import { mkdir, open, readdir, readFile, rm, stat, symlink, utimes, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeEach, type TestContext, test } from 'node:test';
import { zstdCompressSync } from 'node:zlib';
import { tempFolder } from '../../base/testing/temp-folder.ts';
import { diskUse } from '../disks.ts';
import { CheckpointStore, type RunningLab } from './states.ts';

const MIB = 2 ** 20;
let folder: string;
let root: string;
let disk: string;
let store: string;
let states: CheckpointStore;

beforeEach(async t => {
  folder = tempFolder(t as TestContext);
  root = join(folder, 'state');
  store = join(folder, 'store');
  states = new CheckpointStore(store);
  disk = join(root, 'machines', 'n1', 'disk0.img');
  await mkdir(join(root, 'machines', 'n1'), { recursive: true });
  await mkdir(join(root, 'mirror'));
  await writeFile(join(root, 'mirror', 'program'), 'program');
  await mkdir(join(root, 'pki'), { mode: 0o700 });
  await writeFile(join(root, 'pki', 'key'), 'secret', { mode: 0o600 });
  await symlink('key', join(root, 'pki', 'current'));
  await writeAt(5 * MIB, Buffer.alloc(3 * MIB, 'a'), 2000 * MIB);
});

async function writeAt(position: number, bytes: Buffer, size?: number): Promise<void> {
  await using handle = await open(disk, constants.O_RDWR | constants.O_CREAT);
  if (size) await handle.truncate(size);
  await handle.write(bytes, 0, null, position);
}

const names = async (states: CheckpointStore) => (await states.list()).map(({ name }) => name);
const running = (still: RunningLab['still'] = copy => copy()): RunningLab => ({
  root,
  copied: ['pki'],
  linked: ['mirror'],
  disks: 'machines',
  still,
});

/** A lab that writes to its disk after the first reading, and before it's held still. */
const writing = (position: number, text: string) =>
  running(copy => writeAt(position, Buffer.from(text)).then(copy));

test('a state comes back as it was: holes, modes, links and what was written while it was being copied', async () => {
  await utimes(join(root, 'pki', 'key'), 1e9, 1e9);
  await states.save('etcd', {}, writing(900 * MIB + 3, 'late'));
  await writeFile(disk, 'broken');
  const to = join(folder, 'back');
  assert.deepEqual(await states.copyTo('etcd', to), ['machines', 'pki', 'mirror']);
  await using back = await open(join(to, 'machines/n1/disk0.img'));
  const { size, blocks } = await back.stat();
  assert.equal(size, 2000 * MIB);
  assert.ok(blocks * 512 < 8 * MIB, 'holes stay holes');
  const read = async (length: number, at: number) =>
    (await back.read(Buffer.alloc(length), 0, length, at)).buffer;
  assert.deepEqual(await read(3 * MIB + 2, 5 * MIB - 1), Buffer.from(`\0${'a'.repeat(3 * MIB)}\0`));
  assert.equal((await read(6, 900 * MIB + 2)).toString(), '\0late\0');
  assert.equal((await stat(join(to, 'pki/key'))).mode & 0o777, 0o600);
  assert.ok(Math.abs((await stat(join(to, 'pki/key'))).mtimeMs - 1e12) < 1, 'steps ask which file is newer');
  assert.equal(await readFile(join(to, 'pki/current'), 'utf8'), 'secret');
  assert.equal((await stat(join(to, 'mirror/program'))).ino, (await stat(join(root, 'mirror/program'))).ino);
});

test('a block in which one byte changes after the first reading is saved as it is afterwards', async () => {
  await states.save('etcd', {}, writing(6 * MIB + 7, 'b'));
  await states.copyTo('etcd', join(folder, 'back'));
  await using back = await open(join(folder, 'back/machines/n1/disk0.img'));
  const { buffer } = await back.read(Buffer.alloc(3), 0, 3, 6 * MIB + 6);
  assert.equal(buffer.toString(), 'aba');
});

test('states share what they have in common, and the oldest goes when all are too large', async () => {
  const states = new CheckpointStore(store, 5 * MIB);
  const save = (name: string) => states.save(name, { name }, running());
  await writeAt(100 * MIB, randomBytes(MIB));
  await save('one');
  const alone = await diskUse([store]);
  await writeAt(5 * MIB, Buffer.from('b'));
  await save('two');
  assert.ok((await diskUse([store])) < alone * 1.5, 'the second costs what is new in it');
  assert.deepEqual(await names(states), ['two', 'one']);
  await states.copyTo('one', join(folder, 'used'));
  await writeAt(200 * MIB, randomBytes(5 * MIB));
  await save('three');
  assert.deepEqual(await names(states), ['three']);
  await states.copyTo('three', join(folder, 'three'));
});

test('a save that fails leaves no state and none of its blocks; the one of that name before it stays', async () => {
  await states.save('etcd', {}, running());
  const before = await diskUse([store]);
  await writeAt(50 * MIB, randomBytes(65536));
  const full = async (copy: () => Promise<void>) => {
    await copy();
    throw new Error('no space left');
  };
  await assert.rejects(states.save('etcd', {}, running(full)), /no space left/);
  assert.equal(await diskUse([store]), before);
  assert.deepEqual(await names(states), ['etcd']);
});

test('a save ends before the disk is full, and says so', async () => {
  const states = new CheckpointStore(store, 2 ** 40, Number.MAX_SAFE_INTEGER);
  await assert.rejects(states.save('etcd', {}, running()), /is almost full/);
  assert.deepEqual(await names(states), []);
});

test('programs that a state shares with the folder that it is of count, once for all states', async () => {
  const states = new CheckpointStore(store, 5 * MIB);
  await writeFile(join(root, 'mirror', 'large'), randomBytes(3 * MIB));
  for (const name of ['one', 'two']) await states.save(name, {}, running());
  assert.deepEqual(await names(states), ['two', 'one']);
  await rm(join(root, 'mirror', 'large'));
  await writeFile(join(root, 'mirror', 'large'), randomBytes(3 * MIB));
  await states.save('three', {}, running());
  assert.deepEqual(await names(states), ['three']);
});

const DAMAGE: Record<string, (file: string) => Promise<void>> = {
  empty: file => writeFile(file, ''),
  garbled: file => writeFile(file, 'this is not compressed'),
  truncated: async file => writeFile(file, (await readFile(file)).subarray(0, 12)),
  flipped: async file =>
    writeFile(
      file,
      (await readFile(file)).map((byte, at) => (at === 10 ? byte ^ 1 : byte)),
    ),
  exchanged: file => writeFile(file, zstdCompressSync('public')),
  missing: file => rm(file),
};
const blockOfKey = () => join(store, '.blocks', hash('sha256', 'secret'));

for (const [kind, damage] of Object.entries(DAMAGE)) {
  test(`the next save repairs a block that is ${kind}`, async () => {
    await states.save('one', {}, running());
    await damage(blockOfKey());
    await states.save('two', {}, running());
    for (const name of ['two', 'one']) {
      await states.copyTo(name, join(folder, name));
      assert.equal(await readFile(join(folder, name, 'pki', 'key'), 'utf8'), 'secret');
    }
  });

  test(`a restore removes a block that is ${kind}, and only the checkpoints that need it`, async () => {
    for (const name of ['one', 'two']) await states.save(name, {}, running());
    await states.save('without', {}, { ...running(), copied: [] });
    await damage(blockOfKey());
    await assert.rejects(states.copyTo('two', join(folder, 'two')), {
      code: 'lab-failed',
      message: /damaged/,
    });
    await assert.rejects(stat(blockOfKey()), { code: 'ENOENT' });
    assert.deepEqual(await names(states), ['without']);
    await states.copyTo('without', join(folder, 'without'));
  });
}

test('a block of an older version is restored, and an intact one is not written again', async () => {
  await states.save('one', {}, running());
  const { ino } = await stat(blockOfKey());
  await states.save('two', {}, running());
  assert.equal((await stat(blockOfKey())).ino, ino);
  await writeFile(blockOfKey(), zstdCompressSync('secret'));
  await states.copyTo('one', join(folder, 'one'));
});

test('what a power failure has left of a checkpoint spoils no other', async () => {
  await states.save('one', {}, running());
  for (const file of ['about.json', 'state.json']) await writeFile(join(store, 'one', file), '');
  await mkdir(join(store, '.two.draft'));
  assert.deepEqual(await names(states), []);
  await states.save('two', {}, running());
  assert.deepEqual((await readdir(store)).sort(), ['.blocks', '.lock', 'two']);
  await states.copyTo('two', join(folder, 'two'));
});

test('a save that is interrupted holds no machine still, and the state of before stays', async () => {
  await states.save('etcd', { from: 'before' }, running());
  const never = () => assert.fail('the machines were held still');
  const signal = AbortSignal.abort(new Error('interrupted'));
  await assert.rejects(states.save('etcd', {}, running(never), signal), /^Error: interrupted$/);
  assert.deepEqual(await states.list(), [{ name: 'etcd', about: { from: 'before' } }]);
  await states.copyTo('etcd', join(folder, 'back'));
  assert.equal(await readFile(join(folder, 'back', 'pki', 'key'), 'utf8'), 'secret');
});
