import assert from 'node:assert/strict';
import { hash, randomBytes } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { basename, dirname, join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { fetchComponent } from '../build.ts';
import { cacheFolder } from '../builder/cache.ts';
import { loadComponents } from '../component.ts';
import { downloadText } from '../download.ts';
import { listen } from '../listen.ts';
import { hasImage, imageFolder } from '../os-image/build.ts';
import { mirrorPath, readPins } from '../pinned.ts';
import { changedFiles } from '../sums.ts';
import { fileServer } from '../testing/file-server.ts';
import { testFolder } from '../testing/folder.ts';
import { fetchPublished } from './fetch.ts';
import { pinPublished, publishedName, publishedSums, resultSums } from './list.ts';

const FILES = { linux: randomBytes(200_000), 'modules/empty': Buffer.alloc(0) };
const sums = Object.fromEntries(Object.entries(FILES).map(([name, bytes]) => [name, hash('sha256', bytes)]));

async function publisher(t: TestContext) {
  const folder = testFolder(t);
  // Spelled out, because servers have had these names since 1.0.0.
  const served = (name: string) => join(folder, `${sums[name]!.slice(0, 16)}-${basename(name)}`);
  for (const [name, bytes] of Object.entries(FILES)) writeFileSync(served(name), bytes);
  const server = await fileServer(t, folder);
  process.env.KFS_RELEASES = `${server.url}/`;
  const path = cacheFolder('uml', 'a');
  const told: string[] = [];
  const fetch = (more = {}) =>
    fetchPublished({
      path,
      sums,
      what: 'the kernel',
      phase: 'kernel',
      changed: changedFiles,
      report: ({ text }) => told.push(text),
      ...more,
    });
  const isWhole = () => readFileSync(join(path, 'linux')).equals(FILES.linux);
  return { folder, served, server, path, told, fetch, isWhole, part: `${path}.downloads/linux.part` };
}

test('files are fetched once, and again when they are damaged', async t => {
  const { fetch, server, path, isWhole } = await publisher(t);
  assert.ok((await fetch()) && (await fetch()) && isWhole());
  assert.equal(server.asked.length, 1);
  writeFileSync(join(path, 'linux'), 'damaged');
  assert.ok((await fetch()) && isWhole());
});

for (const ranges of [true, false])
  test(`after Ctrl-C, the rest is asked for, from a server ${ranges ? 'with' : 'without'} ranges`, async t => {
    const { fetch, server, path, part, isWhole } = await publisher(t);
    Object.assign(server, { ranges, half: 'stall' });
    const stop = new AbortController();
    const stopped = assert.rejects(fetch({ signal: stop.signal }), { code: 'interrupted' });
    while (statSync(part, { throwIfNoEntry: false })?.size !== 100_000) await sleep(10);
    stop.abort();
    await stopped;
    assert.ok(!existsSync(path));
    assert.ok((await fetch()) && isWhole());
    assert.match(server.asked[1]!, /linux bytes=100000-$/);
    assert.equal(server.asked.length, 2);
  });

test('a connection that breaks off, and a part that a crash has spoiled, cost only time', async t => {
  const { fetch, server, path, part, isWhole } = await publisher(t);
  server.half = 'cut';
  assert.ok((await fetch()) && isWhole());
  for (const left of [Buffer.alloc(10), Buffer.alloc(300_000), FILES.linux]) {
    rmSync(path, { recursive: true });
    mkdirSync(dirname(part));
    writeFileSync(part, left);
    assert.ok((await fetch()) && isWhole());
  }
});

test('a wrong digest is refused by name, and nothing stays', async t => {
  const { fetch, served, path } = await publisher(t);
  writeFileSync(served('linux'), 'something else');
  await assert.rejects(fetch(), {
    message: /^linux of the kernel is refused/,
    next: /KFS_RELEASES=none/,
  });
  assert.deepEqual(readdirSync(dirname(path)), ['a.lock']);
});

test("a program is compared with the book's own pins", async t => {
  const { folder } = await publisher(t);
  const pause = loadComponents().find(({ name }) => name === 'pause')!;
  const pinned = (await readPins())[mirrorPath(pause, 'pause')]!;
  writeFileSync(join(folder, publishedName('pause', pinned)), 'something else');
  await assert.rejects(fetchComponent(pause, {}), new RegExp(`instead of ${pinned}`));
});

test("what can't be fetched is left to the build, with the reason", async t => {
  const { fetch, served, server, told, path } = await publisher(t);
  assert.equal(await fetch({ sums: {} }), false);
  rmSync(served('linux'));
  assert.equal(await fetch(), false);
  await server.close();
  assert.equal(await fetch(), false);
  assert.match(told.join('\n'), /no digests.*\n.*answered 404\n.*ECONNREFUSED/);
  assert.ok(!existsSync(path));
});

test('a fetched image counts only for the lab', async t => {
  const { fetch } = await publisher(t);
  await fetch({ path: imageFolder() });
  assert.deepEqual([hasImage(true), hasImage(false)], [true, false]);
});

test("a publisher's list has no logs, and holds only for the same inputs", async t => {
  const { fetch, folder, path } = await publisher(t);
  await fetch();
  writeFileSync(join(path, 'disk.log'), '');
  const list = join(folder, 'list');
  pinPublished(await resultSums([path]), list);
  assert.deepEqual(Object.keys(await publishedSums(path, list)), ['SHA256SUMS', ...Object.keys(FILES)]);
  assert.deepEqual(await publishedSums(`${path}b`, list), {});
});

test('a proxy is asked for the file itself, and not for a tunnel', async t => {
  const server = createServer((request, response) => response.end(request.url));
  const { port, close } = await listen(server, '127.0.0.1', 0);
  t.after(close);
  const url = 'http://mirror.invalid/InRelease';
  assert.equal(await downloadText(url, { proxy: `http://127.0.0.1:${port}` }), url);
});
