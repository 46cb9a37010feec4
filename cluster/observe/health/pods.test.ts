import assert from 'node:assert/strict';
import { test } from 'node:test';
import { assess } from './assess.ts';
import { problemOf } from './pods.ts';
import { wellCluster } from './testing/seen.ts';
import { Timeline } from './timeline.ts';

const ended = (reason: string, exitCode: number, finishedAt = '2027-01-01T12:00:04Z') => ({
  terminated: { reason, exitCode, startedAt: '2027-01-01T12:00:00Z', finishedAt },
});
const container = (state: object, lastState = {}, restartCount = 3) => ({
  containerStatuses: [{ name: 'web', restartCount, state, lastState }],
});
const judge = (status: object, cells: Record<string, string> = {}) => {
  const problem = problemOf(status, column => ({ Restarts: '3 (9s ago)', ...cells })[column] ?? '');
  return problem && `${problem.kind}: ${problem.reason}`;
};

test('a pod keeps crashing in every phase of its loop', () => {
  const crash = ended('Error', 1);
  for (const state of [{ running: {} }, crash, { waiting: { reason: 'CrashLoopBackOff' } }])
    assert.equal(judge(container(state, crash)), 'crashes: Error, exit code 1');
});

test('a restart by a power cut, by a shutdown, or long ago is no crash loop', () => {
  assert.equal(judge(container({ running: {} }, ended('Unknown', 255))), undefined);
  assert.equal(judge(container({ running: {} }, ended('Error', 143, '2027-01-02T12:00:00Z'))), undefined);
  assert.equal(judge(container({ running: {} }, ended('Error', 1)), { Restarts: '3 (5m ago)' }), undefined);
});

test('a pod that can’t start or be scheduled says why, but gets time to be created', () => {
  const waiting = (reason: string, message?: string) => container({ waiting: { reason, message } }, {}, 0);
  assert.equal(
    judge(waiting('ImagePullBackOff', 'no \x1b[31mimage')),
    'cannot start: ImagePullBackOff: no image',
  );
  const creating = (Age: string) => judge(waiting('ContainerCreating'), { Status: 'ContainerCreating', Age });
  assert.deepEqual([creating('90s'), creating('2m5s')], [undefined, 'cannot start: ContainerCreating']);
  const conditions = [{ type: 'PodScheduled', status: 'False', message: '1 Insufficient cpu.' }];
  assert.equal(judge({ conditions }), 'unscheduled: 1 Insufficient cpu');
});

test('a failing pod leads the headline, the advice, and its machine’s pods, and is logged once', () => {
  const seen = wellCluster(1);
  const timeline = new Timeline();
  timeline.add(assess(seen));
  const problem = { kind: 'crashes', reason: 'Error, exit code 1', restarts: 3 } as const;
  const pod = { namespace: 'default', name: 'web', status: 'Running', ready: true, node: 'n1', problem };
  seen.kubernetes.value!.pods.push(pod);
  const changes = [true, false, true].map(
    ready => Object.assign(pod, { ready }) && timeline.add(assess(seen)),
  );
  assert.deepEqual(
    changes[2]!.map(({ text }) => text),
    ['web keeps crashing on n1'],
  );
  const { headline, attention, warnings, machines } = assess(seen);
  assert.match(headline, /^1 pod fails\. n1 is up/);
  assert.equal(attention, true);
  assert.equal(warnings[0]?.text, 'The pod default/web keeps crashing: Error, exit code 1 (3 restarts)');
  const { pods } = machines[0]!.node!;
  assert.deepEqual([pods[0]?.name, pods.at(-1)?.namespace], ['web', 'book']);
});

test('the cluster is healthy again only when its pods are', () => {
  const seen = wellCluster(1);
  const timeline = new Timeline();
  const hasRecovered = () => timeline.add(assess(seen)).some(({ text }) => text.includes('healthy again'));
  seen.lab.set('n1', { power: 'off', cable: 'in' });
  hasRecovered();
  seen.lab.clear();
  seen.kubernetes.value!.pods[0]!.ready = false;
  assert.equal(hasRecovered(), false);
  seen.kubernetes.value!.pods[0]!.ready = true;
  assert.equal(hasRecovered(), true);
});

test('a component isn’t healthy while its test fails, and an open exercise is named', () => {
  const seen = wellCluster(1);
  seen.workstation.exercise = 'no-writes';
  seen.machines.get('n1')!.status.value!.find(({ name }) => name === 'etcd')!.ok = false;
  const { parts, headline, warnings } = assess(seen);
  assert.equal(parts.find(({ id }) => id === 'etcd')?.state, 'attention');
  assert.equal(headline, '1 test fails. An exercise is open.');
  assert.match(warnings[0]!.next, /kfs exercise check no-writes/);
});
