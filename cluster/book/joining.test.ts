/** What runs by itself when a machine joins. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { assertNone } from '../../base/testing/assert-none.ts';
import { stepById } from '../../runner/book/order.ts';
import type { JournalEvent } from '../../runner/events.ts';
import { Cells } from '../../runner/run/cells/derive.ts';
import { History } from '../../runner/run/cells/history.ts';
import { Book, type CellRef, hostOf, keyOf } from '../../runner/run/cells/subjects.ts';
import { inputsOf } from '../../runner/run/environment.ts';
import { joining } from '../../runner/run/series/joining.ts';
import { CHECK, testBook } from '../../runner/run/testing/book.ts';
import { statePaths } from '../../runner/state.ts';
import { CLUSTER_RULES } from '../plan/for-runner.ts';
import type { Plan } from '../plan/plan.ts';
import { manifest, onAll } from '../testing/book.ts';
import { everythingDone, runOf } from '../testing/finished.ts';
import { ALL, testPlan, WORKER } from '../testing/plan.ts';

/** A cluster on which everything was done under one plan, but for some steps or cells, and its plan now. */
function cluster(
  before: Plan,
  now: Plan,
  except: string[] = [],
  since: JournalEvent[] = [],
  seen: Record<string, string> = {},
  text = manifest,
) {
  const done = everythingDone(new Book(text, before, CLUSTER_RULES), before, seen).filter(
    ({ event }) =>
      !(
        'step' in event && [event.step, `${event.step} ${event.subject}`].some(name => except.includes(name))
      ),
  );
  const history = new History([
    ...done,
    ...since.map((event, index) => ({ seq: done.length * 2 + index, event })),
  ]);
  const cellsUnder = (book: Book) =>
    new Cells({ book, history, inputs: inputsOf(book, statePaths('/nowhere')) });
  const book = new Book(text, now, CLUSTER_RULES);
  return { book, history, cellsUnder, cells: () => cellsUnder(book) };
}

/** On the workstation. */
const failedRun = (id: string, book = manifest): JournalEvent[] =>
  runOf(
    stepById(book, id),
    { run: 'r', subject: 'workstation', identity: 'workstation', inputs: {} },
    'failed',
  );

const told = (cells: CellRef[]) => cells.map(keyOf);
const blank = (machine: string) =>
  ({ type: 'machine.seen', at: 0, machine, identity: 'blank', bootId: '' }) as const;
const three = testPlan(ALL, ALL, ALL);
const [four, five] = [testPlan(ALL, ALL, ALL, WORKER), testPlan(ALL, ALL, ALL, WORKER, WORKER)];

test('a worker gets what the other machines have, and no finished machine is touched but by what lists them all', () => {
  const cells = told(joining(cluster(three, four), ['n4']).cells);
  for (const step of ['trust-machines', 'os-config', 'os-install', 'ceph-osd', 'node-kubelet'])
    assert.ok(cells.includes(`${step} n4`), step);
  for (const step of ['trust-ssh', 'node-token']) assert.ok(cells.includes(`${step} workstation`), step);
  assert.ok(!cells.some(cell => cell.startsWith('etcd-start ')), 'it has no role for that');
  assert.ok(!cells.includes('os-stick workstation'), 'no person is there who would use a stick');
  assert.ok(!cells.includes('scale-gone workstation'), 'an event of the past is over');
  const others = cells.filter(cell => !cell.endsWith(' n4') && !cell.endsWith(' workstation'));
  const isFirewall = (cell: string) => /^(base-registry|node)-firewall /.test(cell);
  assert.equal(others.filter(isFirewall).length, 6, 'the three machines let the new one in');
  assert.ok(cells.indexOf('base-registry-firewall n3') < cells.indexOf('base-pause n4'));
  assert.ok(others.filter(cell => !isFirewall(cell)).length < 12, others.join(', '));
});

test('a stick that could not be made holds up no machine that installed itself, and nobody is asked to install another', () => {
  const at = cluster(three, four, [], failedRun('os-stick'));
  assert.equal(at.cells().cell({ step: 'os-stick', subject: 'workstation' })?.status, 'failed');
  const cells = told(joining(at, ['n4']).cells);
  assert.deepEqual(
    cells.filter(cell => cell.startsWith('os-install ')),
    ['os-install n4'],
  );
  const contact = at.book.step('os-first-contact')!;
  assert.deepEqual(told(at.cells().unproven(contact, 'n4')), ['os-config n4', 'os-install n4']);
});

test('beside a new machine, one that comes back with a blank disk gets everything again', () => {
  const at = cluster(four, five, [], [blank('n4')], { n4: 'former' });
  const cells = told(joining(at, ['n4', 'n5']).cells);
  for (const cell of ['ceph-osd n4', 'ceph-osd n5', 'node-token workstation', 'node-approver n1'])
    assert.ok(cells.includes(cell), cell);
});

test('a machine that comes back gets a valid token, although the plan is the same', () => {
  // Also in a cluster from an edition that didn't have the step.
  for (const except of [[], ['node-token-again']]) {
    const at = cluster(four, four, except, [blank('n4')], { n4: 'former' });
    assert.ok(told(joining(at, ['n4']).cells).includes('node-token-again n4'));
    assert.deepEqual(at.cells().unproven(at.book.step('node-approver')!, 'n1'), []);
  }
});

test('a blank first machine joins the others, without the experiments, and waits for nothing that is left out', () => {
  const at = cluster(three, three, [], [blank('n1')], { n1: 'former' });
  const refs = joining(at, ['n1']).cells;
  const cells = told(refs);
  for (const step of ['etcd-first-again', 'ceph-first-again', 'storage-block-image'])
    assert.ok(cells.includes(`${step} n1`), step);
  for (const step of ['node-reboot', 'storage-more-by-hand']) assert.ok(!cells.includes(`${step} n1`), step);
  const needed = told(refs.flatMap(({ step, subject }) => at.cells().unproven(at.book.step(step)!, subject)));
  assertNone(needed, cell => !cells.includes(cell));
});

test('a new machine with the name of one that was taken out is as new to the others', () => {
  const former = { n4: 'former' };
  const at = cluster(three, four, [], [], former);
  for (const [round, plan] of [four, three].entries())
    for (const { seq, event } of everythingDone(new Book(manifest, plan, CLUSTER_RULES), plan, former))
      at.history.add(
        (round + 1) * 1e6 + seq,
        'run' in event ? { ...event, run: `${round}-${event.run}` } : event,
      );
  at.history.add(3e6, blank('n4'));
  const cells = told(joining(at, ['n4']).cells);
  for (const cell of ['ceph-osd n4', 'node-token workstation', 'node-approver n1'])
    assert.ok(cells.includes(cell), cell);
});

test('machines that join the first one get what new machines and the reserves need, and nothing else', () => {
  const at = cluster(testPlan(ALL), testPlan(ALL, ALL, ALL));
  const cells = told(joining(at, ['n2', 'n3']).cells);
  for (const step of ['etcd-join', 'ceph-admin-key', 'ceph-monitor-join'])
    assert.ok(cells.includes(`${step} n3`), step);
  for (const cell of ['scale-etcd-first n1', 'scale-api-first n2']) assert.ok(cells.includes(cell), cell);
  const ofChapters = (pattern: RegExp) =>
    cells.filter(cell => pattern.test(at.book.step(cell.split(' ')[0]!)!.chapter));
  assert.equal(ofChapters(/^many-machines\//).at(-1), `${manifest.hooks.reserves} n1`);
  // The shutdown works with one machine, too, so this reader has it.
  assert.deepEqual(ofChapters(/^(?!one-machine\/|many-machines\/scale-out$)/), onAll('shutdown-unit'));
});

const BOOK = testBook({
  a: {
    'step:list': { ...CHECK, text: 'echo $KFS_MACHINES\n' },
    'step:install': { ...CHECK, on: 'all', handsMs: 60_000 },
    'step:tune': { ...CHECK, on: 'all' },
    'event:unplug': { ...CHECK, on: 'all', handsMs: 60_000 },
    'step:later': { ...CHECK, on: 'all' },
  },
});

const grownInSmallBook = (except?: string[], since?: JournalEvent[]) =>
  cluster(testPlan(ALL), testPlan(ALL, WORKER), except, since, {}, BOOK);

test('a machine that comes back to a cluster of two gets what there was no need for with one', () => {
  const two = testPlan(ALL, WORKER);
  const end = manifest.chapters.findIndex(({ slug }) => slug === 'one-machine/proof');
  const ahead = manifest.chapters.slice(end + 1).flatMap(({ steps }) => steps);
  const at = cluster(testPlan(ALL), two, ahead);
  assert.ok(told(joining(at, ['n2']).cells).includes('ceph-osd-former n2'));
});

test('what the reader has not reached yet, and drills that need a person, stay for him', () => {
  const at = grownInSmallBook(['later']);
  assert.deepEqual(told(joining(at, ['n2']).cells), ['list workstation', 'install n2', 'tune n2']);
});

test('what failed while a machine joined is tried again, on other machines too', () => {
  const at = grownInSmallBook([], failedRun('list', BOOK));
  assert.ok(told(joining(at, ['n2']).cells).includes('list workstation'));
});

test('what knows the first of two new machines, because something has interrupted them, learns of the second', () => {
  const cells = told(joining(cluster(four, five), ['n4', 'n5']).cells);
  assert.ok(cells.includes('node-approver n1'), cells.join(', '));
});

test('a machine that joins alone gets its config, although another one is still missing', () => {
  const at = cluster(testPlan(ALL), testPlan(ALL, ALL, ALL));
  const cells = told(joining(at, ['n2']).cells);
  for (const cell of ['trust-services workstation', 'trust-ssh workstation', 'etcd-alone n1', 'os-config n2'])
    assert.ok(cells.includes(cell), cell);
  assert.ok(!cells.some(cell => cell.endsWith(' n3')));
});

test('a machine gets its config, although one that has its own already is still missing', () => {
  const book = new Book(manifest, four, CLUSTER_RULES);
  const onFourth = book
    .cells()
    .filter(({ step, subject }) => subject === 'n4' && hostOf(book.step(step)!, subject) === 'n4');
  const cells = told(joining(cluster(four, five, told(onFourth)), ['n5']).cells);
  assert.ok(cells.includes('trust-ssh workstation') && cells.includes('os-config n5'), cells.join(', '));
});

test('a gate that waits for all machines holds up none while another is still missing', () => {
  const at = cluster(three, five);
  const isAsked = (...names: string[]) => told(joining(at, names).cells).includes('scale-nodes workstation');
  assert.deepEqual([isAsked('n4'), isAsked('n4', 'n5')], [false, true]);
});

for (const off of ['n1', 'n2', 'n4'])
  test(`a worker joins while ${off} is off: no step runs there, logs in there, or waits for one that does`, () => {
    const at = cluster(four, five);
    const left = (absent: string[]) => joining(at, ['n5'], absent).cells;
    const done = everythingDone(at.book, five);
    for (const ref of left([off])) {
      const step = at.book.step(ref.step)!;
      assert.notEqual(ref.subject, off, step.id);
      assert.doesNotMatch(`${step.text}${step.check?.text}`, /"\$KFS_SSH_CONFIG" "\$KFS_FIRST"/, step.id);
      assert.deepEqual(told(at.cells().unproven(step, ref.subject)), [], step.id);
      const start = done.findIndex(
        ({ event }) =>
          event.type === 'run.started' && event.step === step.id && event.subject === ref.subject,
      );
      for (const { seq, event } of done.slice(start, start + 2))
        at.history.add(1e6 + seq, 'run' in event ? { ...event, run: `now-${event.run}` } : event);
    }
    assert.deepEqual(left([off]), []);
    assert.equal(at.cells().cell({ step: 'storage-driver-unit', subject: 'n5' })?.status, 'done');
  });

test('what was stale before the machine came stays stale, unless the machine needs it', () => {
  const changed = {
    ...BOOK,
    steps: BOOK.steps.map(step => (step.id === 'tune' ? { ...step, digest: 'new' } : step)),
  };
  const at = grownInSmallBook();
  const book = new Book(changed, at.book.plan, CLUSTER_RULES);
  const now = { ...at, book, cells: () => at.cellsUnder(book) };
  const cells = told(joining(now, ['n2']).cells);
  assert.ok(!cells.includes('tune n1') && cells.includes('tune n2'), cells.join(', '));
});

test('when a machine leaves, only what lists the machines is done again', () => {
  const [both, one] = [testPlan(ALL, WORKER), testPlan(ALL)];
  assert.deepEqual(told(joining(cluster(both, one, [], [], {}, BOOK), []).cells), ['list workstation']);
});

test('a machine that joins a cluster after its drills is not made to fail', () => {
  const four = testPlan(ALL, ALL, ALL, ['control', 'node']);
  const events = new Set(manifest.steps.flatMap(({ id, kind }) => (kind === 'event' ? [id] : [])));
  const cells = joining(cluster(three, four), ['n4']).cells;
  assert.deepEqual(told(cells.filter(({ step }) => events.has(step))), [
    'os-reboot n4',
    'node-token-again n4',
  ]);
});
