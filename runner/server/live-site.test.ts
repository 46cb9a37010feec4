/** With a renderer that copies files. `cli/commands/start/pages.test.ts` has the real one. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { basename, join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { replaceFile } from '../../base/replace-file.ts';
import { eventually } from '../../base/testing/eventually.ts';
import { tempFolder } from '../../base/testing/temp-folder.ts';
import { bookFolder, step } from '../book/testing/books.ts';
import { LiveSite } from './live-site.ts';
import type { Renderer } from './renderer.ts';
import { readSources } from './site-sources.ts';
import { serverFixture } from './testing/server-fixture.ts';
import { fetchRaw } from './testing/visitor.ts';
import { watchBookAndPlan } from './watch.ts';

const page = (text: string) => `---\ntitle: Page\n---\n\n${text}\n`;

async function fixture(t: TestContext, idleMs = 60_000) {
  const book = bookFolder(t, { 'content/docs/a.mdx': page('one'), 'content/docs/b.mdx': page('one') });
  const checkout = bookFolder(t, { 'styles/a.css': 'one', 'software/etcd/component.yaml': 'one' });
  const [docs, cache] = [join(book, 'content', 'docs'), join(tempFolder(t), 'cache')];
  const state = { started: 0, running: 0, problems: [] as unknown[], gate: Promise.resolve() };
  const texts = () =>
    new Map(['a', 'b'].map(name => [name, readFileSync(join(docs, `${name}.mdx`), 'utf8')]));
  const assets = bookFolder(t, { 'a.js': 'script' });
  async function startRenderer(): Promise<Renderer> {
    state.started++;
    state.running++;
    let known = texts();
    const render = (name: string) => {
      if (known.get(name)!.includes('wrong')) throw new Error(`${name}.mdx:5: wrong`);
      return `<script>${name}()</script>${known.get(name)}`;
    };
    return {
      assets,
      page: async path =>
        known.has(basename(path)) ? { type: 'text/html', body: render(basename(path)) } : undefined,
      async update(edited) {
        if (!edited.every(file => file.endsWith('.mdx'))) return false;
        known = texts();
        return true;
      },
      async write() {
        await state.gate;
        const pages = [...known.keys()].map(name => [`${name}/index.html`, render(name)]);
        return bookFolder(t, { ...Object.fromEntries(pages), 'a.js': 'script', 'index.js': 'search' });
      },
      close: async () => void state.running--,
    };
  }
  const onProblem = (error: unknown) => state.problems.push(error);
  /** As `kfs start` does. */
  async function open() {
    const site = new LiveSite({ book, checkout, docs, cache, idleMs, startRenderer, onProblem });
    const server = createServer(site.serve).listen(0, '127.0.0.1');
    t.after(() => void server.close().closeAllConnections());
    await once(server, 'listening');
    const show = () => site.show(readSources({ book, checkout }));
    await show();
    const get = (path: string) => fetchRaw((server.address() as AddressInfo).port, path);
    // Only a file has an ETag.
    const whole = () => eventually(async () => (await get('/a/')).headers.etag);
    return { site, show, get, whole };
  }
  /** Keeps the whole site from being written until the result is called. */
  const hold = () => {
    const gate = Promise.withResolvers<void>();
    state.gate = gate.promise;
    return gate.resolve;
  };
  const edit = (name: string, text: string) => replaceFile(join(docs, `${name}.mdx`), page(text));
  return { book, checkout, docs, cache, state, open, hold, edit };
}

test("pages are served before the site is whole, the search index follows, and a reader's renderer ends", async t => {
  const { state, open, hold } = await fixture(t);
  const release = hold();
  const { get } = await open();
  const search = get('/index.js');
  for (const path of ['/a/', '/a', '/a/index.html', '/a/?b'])
    assert.match((await get(path)).body, /a\(\).*one/s);
  const policy = async () => String((await get('/a/')).headers['content-security-policy']).match(/sha256-/g);
  assert.equal((await policy())?.length, 1);
  assert.equal((await get('/a.js')).body, 'script');
  const strange = ['/none/', '/%', '/../content/docs/a.mdx'].map(get);
  release();
  assert.equal((await search).body, 'search');
  for (const { status } of await Promise.all(strange)) assert.equal(status, 404);
  assert.equal((await policy())?.length, 2);
  await eventually(() => state.running === 0);
  assert.match((await (await open()).get('/b/')).body, /one/);
  assert.equal(state.started, 1, 'the second start builds nothing');
});

test('edits share one renderer until another file changes, and it ends when the author has left', async t => {
  const { checkout, state, open, hold, edit } = await fixture(t, 20);
  const release = hold();
  const { get, show } = await open();
  for (const text of ['two', 'three']) {
    edit('a', text);
    assert.deepEqual(await show(), ['/a/']);
    assert.ok((await get('/a/')).body.includes(text));
  }
  assert.equal(state.started, 1);
  writeFileSync(join(checkout, 'styles', 'a.css'), 'two');
  assert.deepEqual(await show(), []);
  assert.deepEqual([state.started, state.running], [2, 1]);
  release();
  await eventually(() => state.running === 0);
  assert.match((await get('/a/')).body, /three/);
});

test('going back to an earlier text builds nothing, and old sites are forgotten', async t => {
  const { cache, state, open, edit } = await fixture(t, 0);
  const { get, show, whole } = await open();
  for (const text of ['2', '3', '4', '5', '4']) {
    await whole();
    await eventually(() => state.running === 0);
    edit('a', text);
    await show();
  }
  assert.equal(state.started, 5);
  assert.match((await get('/a/')).body, /^4$/m);
  assert.equal(readdirSync(cache).length, 3);
});

test('no start takes a build that was cut short, or one whose sources changed meanwhile', async t => {
  const { book, checkout, cache, state, open, hold, edit } = await fixture(t);
  mkdirSync(join(cache, readSources({ book, checkout }).digest), { recursive: true });
  const release = hold();
  const { whole } = await open();
  edit('a', 'two');
  release();
  await whole();
  edit('a', 'one');
  await (await open()).whole();
  assert.equal(state.started, 2);
});

test('a page with an error keeps its last good version, or shows the error', async t => {
  const { state, open, hold, edit } = await fixture(t);
  edit('b', 'wrong');
  const { get, show } = await open();
  assert.match(String(await eventually(() => state.problems[0])), /b\.mdx:5/);
  const { status, body } = await get('/b/');
  assert.deepEqual([status, body.includes('b.mdx:5')], [500, true]);
  hold();
  edit('b', 'good');
  await show();
  edit('b', 'wrong again');
  await assert.rejects(show(), /b\.mdx:5/);
  assert.match((await get('/b/')).body, /good/);
});

test('each saved edit is announced once, after the runner has the new steps', async t => {
  await using served = await serverFixture();
  const { book, checkout, docs, open, edit } = await fixture(t);
  const { site, whole } = await open();
  await whole();
  const { hub } = served.server;
  t.after(watchBookAndPlan({ book, checkout, hub, site, planFile: served.paths.plan, loadPlan: () => null }));
  const visitor = await served.page();
  async function after(change: () => void) {
    visitor.messages.length = 0;
    change();
    const news = () =>
      visitor.messages.flatMap(one => (one.type === 'site' ? one.site : one.type === 'book' ? one.type : []));
    await visitor.until(() => news().some(one => one !== 'book' && one.state !== 'building'));
    return news();
  }
  const ready = (...edited: string[]) => [{ state: 'building' }, { state: 'ready', edited }];
  // The same file is replaced each time, as many editors do.
  for (const meta of ['timeout="1m"', 'timeout="2m"']) {
    const news = await after(() => edit('a', step('greet', 'echo', `on="workstation" ${meta}`)));
    assert.deepEqual(news, ['book', ...ready('/a/')]);
  }
  assert.equal(served.runner.manifest().steps[0]?.timeoutMs, 120_000);
  const source = join(checkout, 'software', 'etcd', 'component.yaml');
  const included = await after(() => {
    writeFileSync(join(docs, '.a.mdx.swp'), '');
    writeFileSync(source, 'two');
  });
  assert.deepEqual(included, ready());
  assert.match(JSON.stringify(await after(() => edit('b', '<b>'))), /"broken".*b\.mdx:\d/);
  assert.match(JSON.stringify(await after(() => edit('b', 'wrong'))), /"failed".*b\.mdx:5/);
  assert.deepEqual(await after(() => edit('b', 'one')), ready());
  await site.close();
});
