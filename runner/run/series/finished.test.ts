/** Which checks a run leaves to the journal, and what a dry run foresees. */

import assert from 'node:assert/strict';
import { mkdirSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import type { Machine } from '../../machine/machine.ts';
import { testBook, type Words } from '../testing/book.ts';
import { testPlan } from '../testing/plan.ts';
import {
  identified,
  openFixture,
  openSteps,
  type RunnerFixture,
  said,
  withFacts,
} from '../testing/runner-fixture.ts';

const make = (name: string, more = {}): Words => ({
  [`step:${name}`]: { text: `touch ${name}\n`, check: `test -e ${name}\n`, ...more },
});

/** The results of what has run or was checked now. */
const run = async (fixture: RunnerFixture, ...asked: Parameters<RunnerFixture['series']>) =>
  said((await fixture.series(...asked)).filter(({ fromJournal }) => !fromJournal));

const foreseen = ({ runner }: RunnerFixture, what: string[] = [], mode: 'run' | 'force' = 'run') =>
  runner
    .foresee({ what }, mode)
    .filter(({ does }) => does !== 'nothing')
    .map(({ step, does, why, destroys }) => [step, why ?? does, destroys].filter(Boolean).join(' | '));

test('a repeated run continues in the chapter that failed, and a finished one runs nothing', async t => {
  const manifest = testBook({
    a: { 'gate:needed': {}, ...make('one'), 'event:once': {} },
    b: { ...make('two'), ...make('three', { text: 'test -e fixed && touch three\n' }) },
  });
  const fixture = await openFixture(t, { manifest });
  assert.equal((await run(fixture)).at(-1), 'three failed');
  assert.deepEqual(foreseen(fixture), ['two | check', 'three | failed: exit status 1']);
  fixture.touch('fixed');
  assert.deepEqual(await run(fixture, { what: ['part'] }), ['two proven', 'three done']);
  const events = fixture.events.length;
  assert.deepEqual([await run(fixture), foreseen(fixture), fixture.events.length], [[], [], events]);
  for (const options of [{ twice: true }, { prove: true }])
    assert.deepEqual(await run(fixture, {}, options), [
      'needed done',
      'one proven',
      'two proven',
      'three proven',
    ]);
});

test('drift is repaired once a check has found it, or if the chapter is named', async t => {
  const fixture = await openFixture(t, { manifest: testBook({ a: make('one'), b: make('two') }) });
  await run(fixture);
  for (const name of ['one', 'two']) rmSync(join(fixture.paths.work, name));
  assert.deepEqual(await run(fixture), []);
  assert.deepEqual(await run(fixture, { what: ['part/a'] }), ['one done']);
  await run(fixture, {}, { mode: 'check', keepGoing: true });
  assert.deepEqual(await run(fixture), ['two done']);
});

test('a step that saves the keys is checked again after they have changed', async t => {
  const saves = { text: 'cp "$KFS_PKI/cluster/key" copy\n', check: 'cmp "$KFS_PKI/cluster/key" copy\n' };
  const fixture = await openSteps(t, { ...make('one'), 'step:save': saves });
  const write = (name: string, text: string, ahead = 0) => {
    const file = join(fixture.paths.pki, 'cluster', name);
    mkdirSync(join(file, '..'), { recursive: true });
    writeFileSync(file, text);
    utimesSync(file, new Date(), new Date(Date.now() + ahead));
  };
  write('key', 'old');
  await run(fixture);
  write('other', 'new', 1000);
  assert.deepEqual(await run(fixture), []);
  write('key', 'new', 1000);
  assert.deepEqual([foreseen(fixture), await run(fixture)], [['save | check'], ['save done']]);
});

test('one run also saves the keys that a later chapter adds', async t => {
  const saves = { text: 'ls "$KFS_PKI" > list\n', check: 'ls "$KFS_PKI" | cmp - list\n', later: true };
  const adds = (name: string) => make(name, { text: `sleep 0.1; touch ${name} "$KFS_PKI/${name}"\n` });
  const book = (more = {}) => testBook({ a: { 'step:save': saves }, b: { ...adds('one'), ...more } });
  const fixture = await openFixture(t, { manifest: book() });
  mkdirSync(fixture.paths.pki, { recursive: true });
  assert.deepEqual([await run(fixture), await run(fixture)], [['one done', 'save done'], []]);
  fixture.runner.setManifest(book(adds('two')));
  assert.deepEqual([await run(fixture), await run(fixture)], [['one proven', 'two done', 'save done'], []]);
});

async function installed(t: TestContext) {
  const n1: { id?: string } = { id: 'first' };
  const adapt = (machine: Machine) => withFacts(machine, () => identified(n1.id));
  const install = { on: 'all', destroys: 'the disk' };
  const book = (more = {}) => testBook({ a: make('install', { ...install, ...more }), b: make('apply') });
  const fixture = await openFixture(t, { adapt, manifest: book(), plan: testPlan(['etcd']) });
  assert.deepEqual(foreseen(fixture), ['install | not run yet | the disk', 'apply | not run yet']);
  await run(fixture, {}, { destroy: ['n1'] });
  return { fixture, n1, book };
}

test("the journal doesn't count for a machine that is silent, or was installed again", async t => {
  const { fixture, n1 } = await installed(t);
  assert.deepEqual(await run(fixture), []);
  n1.id = undefined;
  assert.deepEqual(await run(fixture), ['install refused']);
  n1.id = 'second';
  rmSync(join(fixture.paths.work, 'apply'));
  assert.deepEqual(await run(fixture), ['install proven', 'apply done']);
  assert.deepEqual(await run(fixture), []);
});

test('a dry run says that a step destroys only if it would', async t => {
  const { fixture, book } = await installed(t);
  assert.deepEqual(foreseen(fixture, ['install']), ['install | check']);
  assert.deepEqual(foreseen(fixture, ['install'], 'force'), ['install | you added --force | the disk']);
  fixture.runner.setManifest(book({ text: 'touch install more\n' }));
  assert.deepEqual(foreseen(fixture), ['install | check']);
  assert.match(foreseen(fixture, ['install']).join(), /^install \| stale: its text changed.* \| the disk$/);
});
