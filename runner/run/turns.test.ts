/** The rules of a turn, over real supervisors. A file `sick-NAME` makes a machine unwell. */

import assert from 'node:assert/strict';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import type { SeriesOptions } from './runner.ts';
import { type StepWords, testBook, type Words } from './testing/book.ts';
import { testPlan } from './testing/plan.ts';
import { openFixture, said } from './testing/runner-fixture.ts';

const WELL = 'test ! -e ../../sick-$KFS_MACHINE\n';
const logs = (word: string, more = '', words: StepWords = {}): StepWords => ({
  on: 'all',
  turn: 'db',
  text: `echo ${word} $KFS_MACHINE >>../../log\n${more}\ntouch ${word}\n`,
  check: `test -e ${word}\n`,
  ...words,
});
const RESTART = logs('restart', 'rm -f ../../sick-$KFS_MACHINE', { restarts: ['db'], installs: true });

async function cluster(t: TestContext, words: Words) {
  const book = testBook({ a: words });
  const manifest = { ...book, health: [{ services: ['db'], text: WELL, place: book.steps[0]!.place }] };
  const fixture = await openFixture(t, { manifest, plan: testPlan(['etcd'], ['etcd'], ['etcd']) });
  const touch = (name: string) => writeFileSync(join(fixture.paths.root, name), '');
  touch('log');
  return {
    fixture,
    touch,
    series: (mode: SeriesOptions['mode'] = 'run') => fixture.series({}, { mode }),
    /** What has run since the last call. */
    log() {
      const lines = readFileSync(join(fixture.paths.root, 'log'), 'utf8').split('\n').filter(Boolean);
      touch('log');
      return lines;
    },
  };
}

test('a machine does all steps of a turn before the next one, also with single requests', async t => {
  const { fixture, series, log } = await cluster(t, {
    'gate:well': { on: 'all', turn: 'db', text: WELL },
    'step:drain': logs('drain'),
    'step:start': logs('start'),
  });
  await fixture.run('drain', 'n2');
  assert.match((await fixture.run('drain', 'n1')).reason, /n2 hasn't finished its turn/);
  await series();
  assert.deepEqual(log(), ['drain n2', 'start n2', 'drain n1', 'start n1', 'drain n3', 'start n3']);
});

test('while one machine has the turn, another is refused, and waits for it after a restart of the runner', async t => {
  const slow = logs('down', 'until test -e ../../go; do sleep 0.05; done; echo up $KFS_MACHINE >>../../log');
  const { fixture, touch, log } = await cluster(t, { 'step:slow': slow });
  void fixture.run('slow', 'n1');
  await fixture.event('run.shipped');
  assert.match((await fixture.run('slow', 'n2')).reason, /one machine at a time, and n1 is running `slow`/);
  const second = (await fixture.reopen()).run('slow', 'n2');
  touch('go');
  assert.equal((await second).outcome, 'done');
  assert.deepEqual(log(), ['down n1', 'up n1', 'down n2', 'up n2']);
});

test('a first installation runs side by side, although a machine is unhealthy', async t => {
  const meet = 'until test "$(wc -l <../../log)" = 3; do sleep 0.05; done';
  const { series, touch } = await cluster(t, {
    'step:start': logs('start', meet, { restarts: ['db'], installs: true }),
  });
  touch('sick-n3');
  assert.deepEqual(said(await series()), Array(3).fill('start done'));
});

test('no well machine restarts while another is unhealthy, and the unwell ones are repaired first', async t => {
  const { fixture, series, touch, log } = await cluster(t, { 'step:restart': RESTART });
  await series();
  log();
  touch('sick-n2');
  touch('sick-n3');
  const refused = await fixture.run('restart', 'n1', { mode: 'force' });
  assert.equal(refused.code, 'machine-unwell');
  assert.match(refused.reason, /n2 is unhealthy \(db: exit status 1.*repair n2 first/);
  assert.equal(
    (await fixture.run('restart', 'n1')).outcome,
    'proven',
    'a step that need not run needs no turn',
  );
  await series('force');
  assert.deepEqual(log(), ['restart n2', 'restart n3', 'restart n1']);
});

test('a member that has lost its disk counts as unwell', async t => {
  const { fixture, series } = await cluster(t, { 'step:restart': RESTART });
  await series();
  await fixture.runner.forget(['n3']);
  assert.match(
    (await fixture.run('restart', 'n1', { mode: 'force' })).reason,
    /n3 is unhealthy.*installed again/,
  );
});

test('a machine that is unhealthy after its turn ends the turn', async t => {
  const { series, log } = await cluster(t, {
    'step:break': logs('break', 'touch ../../sick-$KFS_MACHINE'),
    'gate:well': { on: 'all', turn: 'db', text: WELL },
  });
  assert.match((await series())[0]!.reason, /the step ran, but n1 is unhealthy/);
  assert.deepEqual(log(), ['break n1']);
});

test("without a health test, the step's own check tells whether the others are well", async t => {
  const { fixture, series } = await cluster(t, { 'step:start': logs('start') });
  await series();
  rmSync(join(fixture.paths.root, 'side', 'n2', 'start'));
  assert.equal((await fixture.run('start', 'n3', { mode: 'force' })).code, 'machine-unwell');
  assert.equal((await fixture.run('start', 'n2')).outcome, 'done');
});
