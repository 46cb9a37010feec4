/** What a cluster that is finished has to do again when machines join it. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Cells } from '../../runner/run/cells/derive.ts';
import { History } from '../../runner/run/cells/history.ts';
import { needsOf } from '../../runner/run/cells/needs.ts';
import { Book, keyOf } from '../../runner/run/cells/subjects.ts';
import { inputsOf } from '../../runner/run/environment.ts';
import { CHECK, testBook } from '../../runner/run/testing/book.ts';
import { TestJournal } from '../../runner/run/testing/test-journal.ts';
import { statePaths } from '../../runner/state.ts';
import { CLUSTER_RULES } from '../plan/for-runner.ts';
import { manifest } from '../testing/book.ts';
import { everythingDone } from '../testing/finished.ts';
import { ALL, testPlan } from '../testing/plan.ts';

const PATHS = statePaths('/nowhere');

/** Of the whole book these alone: each writes or asks something for every machine there is. */
const MUST_KNOW = [
  'trust-services workstation',
  'trust-ssh workstation',
  'etcd-alone n1',
  'base-registry-firewall n1',
  'ceph-conf n1',
  'ceph-alone n1',
  'ceph-settings n1',
  'ceph-command workstation',
  'ceph-read-lease n1',
  'control-kubectl workstation',
  'node-token workstation',
  'node-planned workstation',
  'node-approver n1',
  'node-firewall n1',
  'node-dns workstation',
  'shutdown-unit n1',
];

test('two more machines in the plan make nothing of the book stale but what must know of them', () => {
  const [one, three] = [testPlan(ALL), testPlan(ALL, ALL, ALL)];
  const before = new Book(manifest, one, CLUSTER_RULES);
  const history = new History(everythingDone(before, one));
  const now = new Cells({
    book: new Book(manifest, three, CLUSTER_RULES),
    history,
    inputs: inputsOf({ plan: three, rules: CLUSTER_RULES }, PATHS),
  });
  const stale = before.cells().filter(ref => now.stale(ref) !== undefined);
  assert.deepEqual(stale.map(keyOf), MUST_KNOW);
});

const LISTING = testBook({
  a: {
    'step:list': { ...CHECK, text: 'echo $KFS_MACHINES\n' },
    'step:after': CHECK,
  },
});

/** Both steps were done with one list of machines, and now there is another. */
function relisted(before: string, now: string): TestJournal {
  const journal = new TestJournal(LISTING, null, CLUSTER_RULES);
  journal.values({ KFS_MACHINES: before });
  journal.done('list');
  journal.done('after');
  journal.values({ KFS_MACHINES: now });
  return journal;
}

test('a longer list of machines makes its own step stale; running it again changes nothing for what stands on it', () => {
  const journal = relisted('n1', 'n1 n2 n3');
  assert.deepEqual([journal.status('list'), journal.status('after')], ['stale', 'done']);
  journal.done('list');
  assert.deepEqual([journal.status('list'), journal.status('after')], ['done', 'done']);
});

test('a machine that is another in a list makes stale what stands on the step as well', () => {
  const journal = relisted('n1 n2', 'n1 n3');
  assert.deepEqual([journal.status('list'), journal.status('after')], ['stale', 'stale']);
});

test('a step of the cluster that was done once does not wait for a machine that has joined since', () => {
  const book = testBook({
    a: { 'step:key': { ...CHECK, on: 'node' }, 'step:token': { ...CHECK, needs: ['key'] } },
  });
  const one = new TestJournal(book, testPlan(['node'], ['node']), CLUSTER_RULES);
  const unproven = () => one.cells().unproven(one.step('token'), 'workstation');
  one.done('key', { subject: 'n1' });
  assert.deepEqual(unproven(), [{ step: 'key', subject: 'n2' }]);
  one.done('token');
  assert.deepEqual(unproven(), []);
});

test('on a machine that has joined, the shared file system does not wait for the disks, which join Ceph later', () => {
  const book = new Book(manifest, testPlan(ALL, ALL, ALL), CLUSTER_RULES);
  const below = new Set<string>();
  const collect = (id: string, subject: string): void => {
    for (const { step, ways } of needsOf(book, book.step(id)!, subject))
      for (const { subject: other } of ways.flat()) {
        const cell = `${step.id} ${other}`;
        if (below.has(cell)) continue;
        below.add(cell);
        collect(step.id, other);
      }
  };
  collect('ceph-shared-mount', 'n2');
  assert.ok(below.has('ceph-pool n1'));
  assert.ok(!below.has('ceph-osd n2'), [...below].join(', '));
});
