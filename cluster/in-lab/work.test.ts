/** `kfs start` as a new reader types it, over the book itself: a lab comes to be behind it. The cache is warm: building takes longer than a test may. */

import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterEach, before, describe, type TestContext, test } from 'node:test';
import { findProgram } from '../../base/host-packages.ts';
import { replaceFile } from '../../base/replace-file.ts';
import { tempFolder } from '../../base/testing/temp-folder.ts';
import { closedLab, noLab } from '../../lab/testing/support.ts';
import { addressOf, Visitor } from '../../runner/server/testing/visitor.ts';
import { takeLock } from '../../software/builder/cache.ts';
import type { ClusterState } from '../services/messages.ts';
import { kfsIn, served } from '../testing/kfs.ts';
import { PLAN } from '../testing/plan.ts';
import type { LabPreparation } from './messages.ts';

/** Everything that a page has been told of the lab. */
const heardOfLab = (page: Visitor): (LabPreparation | null)[] =>
  (page.messages as ({ type: string } & Partial<ClusterState>)[]).flatMap(({ type, lab = null }) =>
    type === 'lab' || lab ? [lab] : [],
  );
const until = (page: Visitor, state: LabPreparation['state']) =>
  page.until(() => heardOfLab(page).find(lab => lab?.state === state));

describe('the lab behind the book', { skip: noLab, timeout: 1_800_000 }, () => {
  const dir = tempFolder();
  const state = join(dir, 'state');
  const plan = join(state, 'cluster.yaml');
  const kfs = kfsIn(state);
  const isUp = () => JSON.parse(kfs.ok('--json', 'lab', 'status')).up !== false;
  let end: () => Promise<number | undefined>;

  async function start(t: TestContext, env = {}, ...more: string[]): Promise<Visitor> {
    const server = await served(t, kfsIn(state, { env }), '--port', '0', ...more);
    end = server.end;
    const page = new Visitor(server);
    await page.enter();
    return page;
  }

  async function waitingForLock(t: TestContext) {
    const lock = await takeLock(join(state, 'lab', 'up.lock'), 'the lab');
    const page = await start(t);
    await page.until(() =>
      heardOfLab(page).some(lab => lab?.state === 'working' && /another process/.test(lab.text)),
    );
    return { page, lock };
  }

  before(() => void closedLab(join(state, 'lab')));
  afterEach(async () => {
    await end?.();
    kfs.ok('lab', 'down', '--cut', '--erase');
    await rm(plan, { force: true });
  });

  test('it is prepared with progress, its plan is taken up, it outlives the runner and is brought up again', async t => {
    const page = await start(t);
    const working = await until(page, 'working');
    assert.ok(working?.state === 'working' && working.what && working.percent < 100);
    const ready = JSON.stringify(await until(page, 'ready'));
    assert.match(ready, /A lab machine is ready: n1/);
    assert.doesNotMatch(ready, /power n1 on/, 'its disk is empty');
    const taken = await page.until(() =>
      page.messages.find(message => message.type === 'book' && message.plan !== null),
    );
    assert.deepEqual(taken.type === 'book' && taken.plan?.machines.map(({ name }) => name), ['n1']);
    const later = new Visitor(addressOf(JSON.parse(await readFile(join(state, 'server.json'), 'utf8')).url));
    assert.equal(
      Reflect.get(await later.enter(), 'lab'),
      null,
      'a page that comes later has nothing to wait for',
    );
    assert.equal((await later.ask({ type: 'lab.retry' })).reason, 'refused');
    assert.equal(isUp(), true);
    assert.equal(await end(), 0);
    assert.equal(isUp(), true, 'Ctrl-C of the runner is not the end of the machines');

    kfs.ok('lab', 'down');
    const again = await start(t);
    await until(again, 'ready');
    assert.equal(isUp(), true);
  });

  test('Ctrl-C in the middle leaves nothing that looks done, and the next start goes on', async t => {
    const { lock } = await waitingForLock(t);
    assert.equal(await end(), 0);
    await lock.release();
    const left = (await readdir(state)).filter(name => name.startsWith('cluster.yaml'));
    assert.deepEqual(left, []);
    assert.equal(isUp(), false);
    await until(await start(t), 'ready');
    assert.ok(existsSync(plan));
  });

  test('a plan that is written meanwhile wins, and the lab that nobody wants is gone', async t => {
    const { page, lock } = await waitingForLock(t);
    await writeFile(plan, PLAN);
    await lock.release();
    await page.until(() => heardOfLab(page).at(-1) === null);
    assert.equal(await readFile(plan, 'utf8'), PLAN);
    assert.equal(isUp(), false);
  });

  test('a computer that cannot run a lab says why; tried again when it can, it does', async t => {
    const blocked = join(dir, 'blocked');
    await writeFile(blocked, '');
    const refuse = `if test -e '${blocked}'; then echo 'unshare failed: not permitted' >&2; exit 1; fi`;
    replaceFile(
      join(dir, 'bin/unshare'),
      `#!/bin/sh\n${refuse}\nexec ${findProgram('unshare')} "$@"\n`,
      0o755,
    );
    const page = await start(t, { PATH: `${dir}/bin:${process.env.PATH}` });
    const failed = await until(page, 'failed');
    assert.ok(failed?.state === 'failed' && failed.impossible);
    assert.match(failed.message, /^user and network namespaces: .*unshare failed: not permitted/);
    assert.ok(failed.next);
    assert.equal(existsSync(plan), false);
    await rm(blocked);
    assert.equal((await page.ask({ type: 'lab.retry' })).type, 'reply');
    await until(page, 'ready');
    assert.equal(isUp(), true);
  });

  test('with --no-lab nothing is prepared', async t => {
    const page = await start(t, {}, '--no-lab');
    assert.equal((await page.ask({ type: 'lab.retry' })).reason, 'refused');
    assert.deepEqual(heardOfLab(page), []);
    await end();
    assert.equal(existsSync(join(state, 'lab', 'lab.json')), false);
  });
});
