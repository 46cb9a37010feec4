/** From the publisher's cache, through a release with GitHub's rules, into the empty cache of a clone. */
import assert from 'node:assert/strict';
import { hash, randomBytes } from 'node:crypto';
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { replaceFile } from '../../base/replace-file.ts';
import { cacheFolder } from '../../software/builder/cache.ts';
import { filesOf, loadComponents } from '../../software/component.ts';
import { listen } from '../../software/listen.ts';
import { publishers } from '../../software/published/address.ts';
import { fetchPublished, type Wanted } from '../../software/published/fetch.ts';
import { listName, publishedName } from '../../software/published/list.ts';
import { testCheckout } from '../../software/published/testing/checkout.ts';
import { startForge } from '../../software/published/testing/forge.ts';
import { testFolder } from '../../software/testing/folder.ts';
import { chooseBuilds, packBuild } from './releases.ts';

const TAG = 'builds-2.3.4';
const FILES = {
  linux: randomBytes(50_000),
  'modules/modules.dep': '',
  'modules/a': 'twice',
  'other/a': 'twice',
};
const PINS = { linux: hash('sha256', FILES.linux) };

async function published(t: TestContext) {
  const folder = testFolder(t);
  const [path, out] = [cacheFolder('uml', '0123'), join(folder, 'out')];
  for (const [name, bytes] of Object.entries(FILES)) replaceFile(join(path, name), bytes);
  await packBuild(path, out);
  rmSync(path, { recursive: true });
  const forge = await startForge(folder);
  t.after(forge.close);
  await forge.attach(TAG, out);
  const told: string[] = [];
  const fetch = (remotes: Record<string, string>, more: Partial<Wanted> = {}) =>
    fetchPublished(
      { path, what: 'the kernel', phase: 'kernel', report: ({ text }) => told.push(text), ...more },
      publishers({}, testCheckout(folder, remotes)),
    );
  const replace = (name: string, text: string) => {
    replaceFile(join(out, name), text);
    return forge.attach(TAG, out);
  };
  return { forge, path, told, fetch, replace, origin: `${forge.repository}.git` };
}

test('a clone fetches a build with no setting, resumes through the redirect, and sends no credentials', async t => {
  const { forge, path, fetch, origin } = await published(t);
  replaceFile(`${path}.downloads/linux.part`, FILES.linux.subarray(0, 1000));
  const remotes = { origin: origin.replace('//', '//me:secret@') };
  assert.ok(await fetch(remotes));
  for (const [name, bytes] of Object.entries(FILES))
    assert.deepEqual(readFileSync(join(path, name)), Buffer.from(bytes));
  const ranges = forge.asked.filter(({ url }) => url!.endsWith('-linux')).map(({ headers }) => headers.range);
  assert.deepEqual(ranges, ['bytes=1000-']);
  assert.doesNotMatch(JSON.stringify(forge.asked.map(({ headers }) => headers)), /authorization/);
  assert.equal(
    readFileSync(join(path, '.fetched'), 'utf8'),
    `${forge.repository}/releases/download/${TAG}\n`,
  );
  forge.asked.length = 0;
  assert.ok(await fetch(remotes));
  assert.deepEqual(forge.asked, []);
});

test("a fork without a release takes pinned files from its upstream, but not the upstream's digests", async t => {
  const { fetch, origin, told } = await published(t);
  const remotes = { origin: origin.replace('owner', 'fork'), upstream: origin };
  assert.equal(await fetch(remotes), false);
  assert.match(
    told[0]!,
    /^building the kernel, because .*fork\/book hasn't published this build, and this checkout has no digests/,
  );
  assert.ok(await fetch(remotes, { sums: PINS }));
});

test('a build of other inputs, or one whose upload is incomplete, is left to the reader', async t => {
  const { forge, fetch, origin, path } = await published(t);
  assert.equal(await fetch({ origin }, { path: cacheFolder('uml', '4567') }), false);
  forge.releases.get(TAG)!.delete(listName(path));
  assert.equal(await fetch({ origin }, { sums: PINS }), false);
  assert.ok(!existsSync(path));
});

test("a release's list neither overrides the book's pins nor stands in for missing ones", async t => {
  const { fetch, origin, path, replace } = await published(t);
  await replace(publishedName('linux', PINS.linux), 'forged');
  await replace(publishedName('linux', hash('sha256', 'forged')), 'forged');
  await replace(listName(path), `${hash('sha256', 'forged')}  uml/0123/linux\n`);
  await assert.rejects(fetch({ origin }, { sums: PINS }), { message: /^linux of the kernel is refused/ });
  assert.equal(await fetch({ origin }, { sums: {} }), false);
  assert.ok(!existsSync(path));
});

test("a file that doesn't match the release's list is refused", async t => {
  const { fetch, origin, replace } = await published(t);
  await replace(publishedName('linux', PINS.linux), 'damaged');
  await assert.rejects(fetch({ origin }), { message: /^linux of the kernel is refused/ });
});

test("a list can't write outside the build's folder", async t => {
  const { fetch, origin, path, replace } = await published(t);
  for (const name of ['uml/0123/../linux', 'uml/0123//linux', 'uml/0123/.fetched', 'uml/linux']) {
    await replace(listName(path), `${PINS.linux}  uml/0123/linux\n${PINS.linux}  ${name}\n`);
    assert.equal(await fetch({ origin }), false, name);
  }
});

test('a forge that answers every address with its login page has no builds', async t => {
  const { fetch, told } = await published(t);
  const { port, close } = await listen(
    createServer((_, response) => response.end('<html>Sign in')),
    '127.0.0.1',
    0,
  );
  t.after(close);
  assert.equal(await fetch({ origin: `http://127.0.0.1:${port}/o/n` }, { sums: PINS }), false);
  assert.match(told[0]!, /hasn't published this build$/);
});

test("every build has a list of its own, names that GitHub keeps, and a place in one workflow's matrix", async () => {
  const builds = await chooseBuilds();
  const lists = builds.map(({ folder }) => listName(folder));
  assert.equal(new Set(lists).size, builds.length);
  assert.ok(builds.length <= 256);
  for (const name of [...lists, ...loadComponents().flatMap(filesOf)])
    assert.match(name, /^[\w+-]+(\.[\w+-]+)*$/);
  await assert.rejects(chooseBuilds(['etcd', 'kernal']), { message: 'there is no build kernal' });
});
