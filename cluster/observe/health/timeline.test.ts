import assert from 'node:assert/strict';
import { test } from 'node:test';
import { momentOf } from '../../../components/browser/cluster/moments.ts';
import { assess } from './assess.ts';
import type { Health } from './model.ts';
import { Recorder } from './recorder.ts';
import { NOW, wellCluster } from './testing/seen.ts';
import { Timeline } from './timeline.ts';

/** n1 loses its cable, and the others take over. */
function failure(): Health[] {
  const seen = wellCluster();
  seen.lab.set('n1', { power: 'on', cable: 'in' });
  const events = [
    () => {},
    () => seen.lab.set('n1', { power: 'on', cable: 'out' }),
    () => {},
    () => {
      seen.machines.get('n2')!.pulse.value!.addresses = ['10.77.0.10'];
      seen.machines.get('n3')!.pulse.value!.etcd = 'leader';
    },
    () => {
      seen.ceph.value!.disks[0]!.up = false;
      seen.kubernetes.value!.nodes[0]!.ready = false;
      seen.kubernetes.value!.pods.push({
        namespace: 'book',
        name: 'db-0',
        status: 'Running',
        ready: true,
        node: 'n2',
      });
    },
  ];
  const timeline = new Timeline();
  return events.map((happen, second) => {
    happen();
    const health = structuredClone(assess({ ...seen, now: NOW + second * 1000 }));
    return { ...health, changes: timeline.add(health) };
  });
}

test('the timeline says once what has happened, and when', () => {
  assert.deepEqual(
    failure()
      .at(-1)!
      .changes.map(({ at, text }) => `${(at - NOW) / 1000} ${text}`),
    [
      '1 n1’s cable is pulled',
      '3 n2 has the virtual IP',
      '3 n3 is etcd’s leader',
      '4 Ceph marks osd.0 on n1 down',
      '4 The node n1 isn’t ready',
      '4 db-0 runs on n2',
    ],
  );
});

test('a machine that was silent and has kept its duties is only said to be back', () => {
  const [well, gone] = failure() as [Health, Health];
  const timeline = new Timeline();
  const changes = [well, gone, { ...well, verdict: 'asking' as const }, well].map(one => timeline.add(one));
  assert.deepEqual(
    changes.at(-1)!.map(({ text }) => text),
    ['n1’s cable is pulled', 'n1’s cable is plugged in', 'n1 is up', 'The cluster is healthy again'],
  );
});

test('what happened while nobody looked gets no time', () => {
  const moments = failure();
  const timeline = new Timeline();
  timeline.add(moments[0]!);
  timeline.interrupt();
  assert.deepEqual(timeline.add(moments.at(-1)!), []);
});

test('the page plays every recorded moment as it was, from a file without repetitions', () => {
  const moments = failure();
  const recorder = new Recorder(moments[0]!);
  for (const moment of moments.slice(1)) recorder.add(moment);
  const recording = JSON.parse(recorder.text());
  for (const moment of moments) assert.deepEqual(momentOf(recording, moment.at), moment);
  assert.deepEqual(recording.frames[0].machines.slice(1), ['n2', 'n3']);
  assert.equal(recording.frames[1].at, NOW + 3000);
});
