import assert from 'node:assert/strict';
import { existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import type { Selection, SeriesOptions } from '../runner.ts';
import { testBook, type Words } from '../testing/book.ts';
import { testPlan } from '../testing/plan.ts';
import {
  linesOf,
  openFixture,
  openSteps,
  type RunnerFixture,
  said,
  saidWhere,
  stateDir,
} from '../testing/runner-fixture.ts';

const make = (name: string) => ({ text: `echo ${name} >>log\ntouch ${name}\n`, check: `test -e ${name}\n` });
const chapter = (...names: string[]): Words =>
  Object.fromEntries(names.map(name => [`step:${name}`, make(name)]));

const log = (fixture: RunnerFixture) => linesOf(fixture, 'log');

test('a series runs in the order of the book, and a second one runs nothing', async t => {
  const fixture = await openFixture(t, {
    manifest: testBook({ a: chapter('one', 'two'), b: chapter('three') }),
  });
  assert.deepEqual(said(await fixture.series()), ['one done', 'two done', 'three done']);
  assert.deepEqual(log(fixture), ['one', 'two', 'three']);
  assert.deepEqual(said(await fixture.series({}, { twice: true })), [
    'one proven',
    'two proven',
    'three proven',
  ]);
  assert.equal(log(fixture).length, 3);
});

test('chapter, part, to here and from here say what is run; an unknown name is refused', async t => {
  const fixture = await openFixture(t, {
    manifest: testBook({ a: chapter('one', 'two'), b: chapter('three', 'four') }),
  });
  const planned = (selection: Partial<Selection>) =>
    fixture.runner.preview({ what: [], ...selection }).map(({ step }) => step);
  assert.deepEqual(planned({ what: ['part/b'] }), ['three', 'four']);
  assert.deepEqual(planned({ what: ['part'] }), ['one', 'two', 'three', 'four']);
  assert.deepEqual(planned({ what: ['four', 'part/a'] }), ['one', 'two', 'four']);
  assert.deepEqual(planned({ to: 'three' }), ['one', 'two', 'three']);
  assert.deepEqual(planned({ from: 'two', to: 'three' }), ['two', 'three']);
  assert.deepEqual(planned({ from: 'part/b' }), ['three', 'four']);
  assert.deepEqual(planned({ to: 'part/a' }), ['one', 'two']);
  assert.deepEqual(planned({ from: 'two', to: 'part' }), ['two', 'three', 'four']);
  assert.deepEqual(planned({ from: 'part/b', to: 'part/b' }), ['three', 'four']);
  assert.throws(() => planned({ from: 'part/b', to: 'two' }), { code: 'usage' });
  assert.throws(() => planned({ what: ['five'] }), { code: 'step-unknown' });
  await assert.rejects(fixture.series({ what: ['five'] }), { code: 'step-unknown' });
});

test('after a failure nothing more is run; with keepGoing what does not need it', async t => {
  const manifest = testBook({
    a: { 'step:bad': { text: 'exit 1\n', check: 'false\n' }, ...chapter('needy') },
    b: chapter('free'),
  });
  const fixture = await openFixture(t, { manifest });
  assert.deepEqual(said(await fixture.series()), ['bad failed']);
  const results = await fixture.series({}, { keepGoing: true });
  assert.deepEqual(said(results), ['bad failed', 'needy refused', 'free done']);
  assert.equal(results[1]?.code, 'needs-unproven');
});

test('prove: a check that holds before its step fails that step', async t => {
  const fixture = await openSteps(t, {
    ...chapter('good'),
    'step:idle': { text: 'touch idle\n', check: 'true\n' },
  });
  const results = await fixture.series({}, { prove: true });
  assert.deepEqual(said(results), ['good done', 'idle check-failed']);
  assert.match(results[1]!.reason, /proves nothing/);
  assert.ok(!existsSync(join(fixture.paths.work, 'idle')), 'it was not run');
});

test('prove: what an earlier run has proven is no failure for holding', async t => {
  const fixture = await openSteps(t, chapter('one', 'two'));
  await fixture.series({ to: 'one' });
  assert.deepEqual(said(await fixture.series({}, { prove: true })), ['one proven', 'two done']);
  assert.deepEqual(log(fixture), ['one', 'two']);
});

test('twice: what would run again is a failure and is not run', async t => {
  const fixture = await openSteps(t, {
    'step:forgets': { text: 'echo x >>log\n', check: 'test "$(wc -l <log)" = 1 && echo y >>log\n' },
  });
  assert.deepEqual(said(await fixture.series()), ['forgets done']);
  assert.deepEqual(said(await fixture.series({}, { twice: true })), ['forgets check-failed']);
  assert.deepEqual(log(fixture), ['x', 'y']);
  await assert.rejects(fixture.series({}, { twice: true, prove: true }), { code: 'usage' });
});

test('twice: a stale step and an event that has not happened would run again', async t => {
  const book = (text: string) =>
    testBook({ a: { 'step:one': { ...make('one'), text } }, b: { 'event:boom': {} } });
  const fixture = await openFixture(t, { manifest: book('touch one\n') });
  await fixture.series({ what: ['one'] });
  fixture.runner.setManifest(book('touch one two\n'));
  const results = await fixture.series({}, { twice: true, keepGoing: true });
  assert.deepEqual(said(results), ['one check-failed', 'boom check-failed']);
  assert.ok(!existsSync(join(fixture.paths.work, 'two')));
});

test('twice: what was shown is not shown again, unless it is named or its text is another', async t => {
  const book = (text: string) => testBook({ a: { 'show:look': { text } } });
  const fixture = await openFixture(t, { manifest: book('echo look >>log\n') });
  assert.deepEqual(said(await fixture.series()), ['look done']);
  assert.deepEqual(said(await fixture.series({}, { twice: true })), ['look proven']);
  assert.deepEqual(log(fixture), ['look']);
  assert.deepEqual(said(await fixture.series({ what: ['look'] }, { twice: true })), ['look done']);
  fixture.runner.setManifest(book('echo look closer >>log\n'));
  assert.deepEqual(said(await fixture.series({}, { twice: true })), ['look done']);
  assert.deepEqual(log(fixture), ['look', 'look', 'look closer']);
});

test('only what is stale is run when that is asked, with what stands on it', async t => {
  const book = (text: string) =>
    testBook({ a: { ...chapter('one'), 'step:two': { ...make('two'), text }, ...chapter('three') } });
  const fixture = await openFixture(t, { manifest: book('echo two >>log; touch two\n') });
  await fixture.series();
  fixture.runner.setManifest(book('echo two again >>log; touch two\n'));
  assert.deepEqual(said(await fixture.series({ stale: true })), ['two done', 'three done']);
  assert.deepEqual(log(fixture).slice(3), ['two again', 'three']);
  assert.deepEqual(said(await fixture.series({ stale: true })), []);
});

test('a new step runs with the stale ones if they need it, and not otherwise', async t => {
  const fixture = await openSteps(t, chapter('one', 'two'));
  await fixture.series();
  const changed = { 'step:two': { ...make('two'), text: 'echo two again >>log\n' } };
  fixture.rewrite({ ...chapter('one', 'above'), ...changed, ...chapter('below') });
  assert.deepEqual(said(await fixture.series({ stale: true })), ['above done', 'two done']);
});

test('of alternatives one is run: the named, else the proven, else the first that we ran ourselves', async t => {
  const words = (name: string, more = {}) => ({
    [`step:${name}`]: { ...make(name), either: 'get', ...more },
  });
  const fixture = await openSteps(t, {
    ...words('download', { notRun: true }),
    ...words('build'),
    ...words('copy'),
    ...chapter('use'),
  });
  const planned = (...what: string[]) => fixture.runner.preview({ what }).map(({ step }) => step);
  assert.deepEqual(planned(), ['build', 'use']);
  assert.deepEqual(planned('copy', 'use'), ['copy', 'use']);
  assert.deepEqual(said(await fixture.series({ what: ['copy'] })), ['copy done']);
  assert.deepEqual(said(await fixture.series()), ['copy proven', 'use done']);
  assert.deepEqual(
    fixture.runner.cells().map(({ status }) => status),
    ['done', 'done', 'done', 'done'],
  );
});

test('a rehearsal for the lab is neither chosen nor run with other machines', async t => {
  const plan = testPlan(['etcd']);
  const words = {
    'step:carry': { ...make('carry'), either: 'away', notRun: true },
    'step:rehearse': { ...make('rehearse'), either: 'away', labOnly: true },
  };
  const fixture = await openSteps(t, words, { plan });
  const planned = () => fixture.runner.preview({ what: [] }).map(({ step }) => step);
  assert.deepEqual(planned(), ['carry']);
  const [refused] = await fixture.series({ what: ['rehearse'] });
  assert.equal(refused?.outcome, 'refused');
  assert.match(refused?.reason ?? '', /rehearsal for the lab's machines, .*: run `carry` instead$/);
  assert.deepEqual(log(fixture), []);
  fixture.runner.setPlan({ ...plan, machines: plan.machines.map(each => ({ ...each, power: 'lab' })) });
  assert.deepEqual(planned(), ['rehearse']);
  assert.deepEqual(said(await fixture.series({ what: ['rehearse'] })), ['rehearse done']);
});

test('a step that destroys is run only on the machines that were named for it', async t => {
  const words = { 'step:wipe': { ...make('wiped'), on: 'all', destroys: 'the disk' } };
  const fixture = await openSteps(t, words, { plan: testPlan(['etcd'], ['etcd']) });
  assert.deepEqual(fixture.runner.preview({ what: [] })[0], {
    step: 'wipe',
    subject: 'n1',
    destroys: 'the disk',
  });
  const results = await fixture.series({}, { destroy: ['n2'] });
  assert.deepEqual(results.map(({ subject, outcome }) => `${subject} ${outcome}`).sort(), [
    'n1 refused',
    'n2 done',
  ]);
});

test('a changed text destroys nothing, unless the step itself is named', async t => {
  const wipe = { ...make('wiped'), on: 'all', destroys: 'the disk' } as const;
  const fixture = await openSteps(t, { 'step:wipe': wipe }, { plan: testPlan(['etcd']) });
  const destroy = ['n1'];
  assert.deepEqual(said(await fixture.series({}, { destroy })), ['wipe done']);
  const other = { ...wipe, text: `${wipe.text}echo other\n` };
  fixture.rewrite({ 'step:wipe': other });
  assert.equal(fixture.status('wipe', 'n1'), 'stale');
  const [kept] = await fixture.series({}, { destroy });
  assert.equal(kept!.outcome, 'proven');
  assert.match(kept!.reason, /its text changed.*the disk stays as it is.*--force --destroy n1/);
  assert.equal(fixture.status('wipe', 'n1'), 'done');
  fixture.rewrite({ 'step:wipe': { ...other, text: `${other.text}echo more\n` } });
  assert.deepEqual(said(await fixture.series({ what: ['wipe'] }, { destroy })), ['wipe done']);
});

test('a role fans out side by side, up to the limit, each machine with its own state', async t => {
  const text = 'echo begun\nuntil test -e go; do sleep 0.05; done\ntest ! -e bad\n';
  const plan = testPlan(['etcd'], ['node'], ['node'], ['node']);
  const words = { 'step:each': { text, check: 'test -e go\n', on: 'node' } };
  const fixture = await openSteps(t, words, { plan, parallel: 2 });
  const running = fixture.series();
  const begun = () => new Set(fixture.all('run.output').map(({ run }) => run)).size;
  await fixture.event('run.output', () => begun() === 2);
  assert.deepEqual(
    ['n1', 'n2', 'n3', 'n4'].map(name => fixture.status('each', name)),
    [undefined, 'running', 'running', 'todo'],
  );
  fixture.touch('bad', 'n3');
  for (const name of ['n2', 'n3']) fixture.touch('go', name);
  await fixture.event('run.started', ({ subject }) => subject === 'n4');
  await fixture.event('run.output', () => begun() === 3);
  fixture.touch('go', 'n4');
  await running;
  assert.deepEqual(
    ['n2', 'n3', 'n4'].map(name => fixture.status('each', name)),
    ['done', 'failed', 'done'],
  );
});

test('a step on the workstation for several machines runs for them side by side', async t => {
  const text = 'echo "$KFS_MACHINE" >>log\nuntil test "$(wc -l <log)" = 2; do sleep 0.05; done\n';
  const words = {
    'step:each': { text, check: 'grep -qx "$KFS_MACHINE" log\n', for: 'all', timeoutMs: 20_000 },
  };
  const fixture = await openSteps(t, words, { plan: testPlan(['etcd'], ['etcd']) });
  assert.deepEqual(said(await fixture.series()), ['each done', 'each done']);
});

test('a signal stops the queue and leaves what runs running', async t => {
  const text = 'echo begun\nuntil test -e go; do sleep 0.05; done\n';
  const fixture = await openSteps(t, { 'step:long': { text, check: 'test -e go\n' }, ...chapter('next') });
  const interrupt = new AbortController();
  const running = fixture.series({}, { signal: interrupt.signal });
  await fixture.event('run.output');
  interrupt.abort();
  assert.deepEqual(await running, []);
  assert.equal(fixture.status('long'), 'running');
  fixture.touch('go');
  await fixture.event('run.finished');
  assert.equal(fixture.status('long'), 'done');
  assert.equal(fixture.status('next'), 'todo');
});

test('a series of re-checks looks at what was done, and at nothing else', async t => {
  const fixture = await openSteps(t, { ...chapter('one', 'two', 'three'), 'show:it': {} });
  await fixture.series({ to: 'two' });
  const check = async (options: Partial<SeriesOptions> = {}, ...what: string[]) =>
    said(await fixture.series({ what }, { mode: 'check', keepGoing: true, ...options }));
  assert.deepEqual(await check(), ['one proven', 'two proven']);
  assert.deepEqual(await check({ all: true }), ['one proven', 'two proven', 'three check-failed']);
  assert.deepEqual(await check({}, 'three', 'it'), ['three check-failed']);
});

test('a series of re-checks looks at an event that has happened if it is named, and never at another', async t => {
  const fixture = await openSteps(t, { 'event:boom': make('boom'), 'event:later': { check: 'true\n' } });
  await fixture.series({ what: ['boom'] });
  const check = async (...what: string[]) =>
    said(await fixture.series({ what }, { mode: 'check', all: true }));
  assert.deepEqual(await check(), []);
  assert.deepEqual(await check('boom', 'later'), ['boom proven']);
  assert.equal(fixture.status('later'), 'todo');
});

test('of alternatives the one that was done is looked at, and run again, when it holds no more', async t => {
  const either = (name: string) => ({ [`step:${name}`]: { ...make(name), either: 'get' } });
  const fixture = await openSteps(t, { ...either('build'), ...either('copy') });
  await fixture.series({ what: ['copy'] });
  rmSync(join(fixture.paths.work, 'copy'));
  for (const _twice of [1, 2])
    assert.deepEqual(said(await fixture.series({}, { mode: 'check' })), ['copy check-failed']);
  assert.deepEqual(said(await fixture.series()), ['copy done']);
});

test('with no plan only the workstation has steps', async t => {
  const fixture = await openSteps(t, { ...chapter('one'), 'step:far': { ...make('far'), on: 'all' } });
  assert.deepEqual(
    fixture.runner.cells().map(({ step }) => step),
    ['one'],
  );
  fixture.runner.setPlan(testPlan(['etcd']));
  assert.deepEqual(
    fixture.runner.cells().map(({ step, subject }) => `${step} ${subject}`),
    ['one workstation', 'far n1'],
  );
});

test('a step that writes the plan gives the steps below it their machines and values, in the same series', async t => {
  const paths = stateDir(t);
  const written = join(paths.work, 'plan');
  const fixture = await openFixture(t, {
    paths,
    planOnDisk: () => (existsSync(written) ? testPlan(['etcd'], ['node']) : undefined),
    manifest: testBook({
      a: {
        'step:plan': make('plan'),
        'show:cluster': { text: 'echo "cluster $KFS_CLUSTER" >>log\n' },
        'step:far': { ...make('far'), on: 'all' },
      },
    }),
  });
  const results = await fixture.series();
  assert.deepEqual(saidWhere(results).sort(), [
    'cluster workstation done',
    'far n1 done',
    'far n2 done',
    'plan workstation done',
  ]);
  assert.deepEqual(log(fixture), ['plan', 'cluster test']);
  assert.equal(fixture.status('cluster'), 'done');
});
