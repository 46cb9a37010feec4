/** `kfs start` as it is typed, with a book of one chapter and a state directory of its own. */

import assert from 'node:assert/strict';
import { existsSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, type TestContext, test } from 'node:test';
import { tempFolder } from '../../base/testing/temp-folder.ts';
import { ONE, replaced } from '../../cluster/plan/testing/plans.ts';
import { assertFails, kfsIn, ownBook, served } from '../../cluster/testing/kfs.ts';
import { compileBook } from '../../runner/book/compile.ts';
import { fence } from '../../runner/book/testing/books.ts';
import { expand } from '../../runner/protocol/brief-cells.ts';
import { readAddress } from '../../runner/server/address-file.ts';
import { addressOf, fetchRaw, Visitor } from '../../runner/server/testing/visitor.ts';

const LOOP =
  'for n in $(seq 1 1000); do\n  echo "at $n"\n  test -e "$KFS_HOME/enough" && break\n  sleep 0.1\ndone';
const PAGE =
  fence('event="long" on="workstation"', LOOP) + fence('check="long"', 'test -e "$KFS_HOME/enough"');
const { book, paths, kfs } = ownBook({ after } as TestContext, PAGE);
const state = paths.root;
const start = (t: TestContext) => served(t, kfs, '--port', '0');
const LIMIT = { timeout: 600_000 };

test(
  'one address with its token; a second start says where the first one is; Ctrl-C ends it',
  LIMIT,
  async t => {
    const first = await start(t);
    assert.match(first.url, /^http:\/\/127\.0\.0\.1:\d+\/#token=[0-9a-f]{64}$/);
    const { port } = first;
    assert.equal((await fetchRaw(port, '/part/one/')).status, 200);
    assert.equal(statSync(join(state, 'server.json')).mode & 0o777, 0o600, 'the token is for its owner only');

    const second = await served(t, kfs);
    assert.equal(second.url, first.url);
    assert.equal(second.running, true);
    assert.equal(await second.end(0), 0);

    assert.equal(await first.end(), 0);
    assert.equal(readAddress(join(state, 'server.json')), undefined);
    await assert.rejects(fetchRaw(port, '/'));
  },
);

test('the second start builds nothing, and has another token', LIMIT, async t => {
  const before = await start(t);
  assert.equal((await fetchRaw(before.port, '/pagefind/pagefind.js')).status, 200, 'the site is whole');
  await before.end();
  const builds = () =>
    readdirSync(join(state, 'site')).map(
      name => statSync(join(state, 'site', name, 'index.html'), { throwIfNoEntry: false })?.mtimeMs ?? name,
    );
  const built = builds();
  const again = await start(t);
  assert.deepEqual(builds(), built);
  assert.notEqual(again.token, before.token);
  await again.end();
});

test('Ctrl-C leaves a running step running, and the next start finds it', LIMIT, async t => {
  const first = await start(t);
  const page = new Visitor(addressOf(first.url));
  await page.enter();
  const { digest } = (await compileBook(book)).steps[0]!;
  const asked = { type: 'run', request: 1, step: 'long', subject: 'workstation', mode: 'run' } as const;
  page.say({ ...asked, digest });
  await page.until(() =>
    page.messages.some(message => message.type === 'event' && message.event.type === 'run.shipped'),
  );
  assert.equal(await first.end(), 0);

  const second = await start(t);
  const next = new Visitor(addressOf(second.url));
  const cells = expand((await next.enter()).cells);
  assert.equal(cells[0]?.status, 'running');
  const { value } = await next.ask({ type: 'attach', run: cells[0]?.run, offset: 0 });
  writeFileSync(join(state, 'work', 'enough'), '');
  await next.until(() =>
    next.messages.some(
      message =>
        message.type === 'event' && message.event.type === 'run.finished' && message.event.outcome === 'done',
    ),
  );
  await next.hears('ended');
  const numbers = next.text((value as { stream: number }).stream).match(/at \d+/g) ?? [];
  assert.deepEqual(
    numbers,
    numbers.map((_, index) => `at ${index + 1}`),
    'every line once, from the first',
  );
  next.leave();
  await second.end('SIGTERM');
});

test('a port that is taken is named, and nothing is left behind', LIMIT, async t => {
  const first = await start(t);
  const other = tempFolder(t);
  const taken = kfsIn(other, { book })('start', '--no-open', '--port', String(first.port));
  assertFails(taken, 2, /port \d+ is taken\n {2}→ /);
  assert.equal(existsSync(join(other, 'server.json')), false);
  assert.equal(existsSync(join(other, 'site')), false, 'the pages were built first');
  await first.end();
});

test(
  'a plan that is wrong is told, does not keep the book away, and is taken when it is right',
  LIMIT,
  async t => {
    const plan = (name: string) => `${replaced(ONE, 'home', name)}ssh: { config: nowhere }\n`;
    writeFileSync(join(state, 'nowhere'), 'ProxyCommand false\n');
    writeFileSync(paths.plan, plan('Not a name'));
    const { end, url } = await start(t);
    const page = new Visitor(addressOf(url));
    const welcome = await page.enter();
    assert.equal(welcome.plan, null);
    assert.match(welcome.planProblem ?? '', /cluster\.yaml:1:7: .*is not a DNS label/);
    writeFileSync(paths.plan, plan('right'));
    const { plan: taken, planProblem } = await page.hears('book');
    assert.equal(taken?.name, 'right');
    assert.equal(planProblem, null);
    page.leave();
    await end();
  },
);
