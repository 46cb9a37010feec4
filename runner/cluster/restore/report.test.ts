import assert from 'node:assert/strict';
import { test } from 'node:test';
import { hasAllData, outcomesOf } from './report.ts';

const since = new Date('2026-12-29T03:00:00Z');
const [OLD, NEW] = ['2026-12-01T10:00:00Z', '2026-12-29T09:00:00Z'];

const object = (kind: string, name: string, spec: object, status: object, owner?: [string, string]) => ({
  kind,
  metadata: {
    namespace: 'home',
    name,
    ...(owner && { ownerReferences: [{ kind: owner[0], name: owner[1] }] }),
  },
  spec,
  status,
});
const claim = (name: string) => object('PersistentVolumeClaim', name, {}, { phase: 'Bound' });
const pod = (owner: [string, string], state: object, claimName = 'photos') =>
  object(
    'Pod',
    `${owner[1]}-0`,
    { volumes: [{ persistentVolumeClaim: { claimName } }, {}] },
    { containerStatuses: [{ ready: 'running' in state, state }] },
    owner,
  );
const saved = (name: string, path: string | null) => ({
  ...{ volume: name, claim: `home/${name}`, class: 'block', size: '1Gi', volumeMode: 'Filesystem' },
  path,
});

function report(items: object[], paths = ['/block/a'], lost: string[] = []) {
  const volumes = [saved('photos', '/block/a'), saved('nas', null)];
  return outcomesOf(JSON.stringify({ items: [claim('photos'), claim('nas'), ...items] }), {
    volumes: volumes.map(one => ({ ...one, saved: paths.includes(one.path ?? ''), partly: false })),
    lost,
    since,
  });
}

test("a pod that only the backup's etcd reports as running isn't back", () => {
  const web = (startedAt: string) =>
    report([
      object('Deployment', 'web', { replicas: 1 }, { readyReplicas: 1 }),
      object('ReplicaSet', 'web-5', { replicas: 1 }, {}, ['Deployment', 'web']),
      pod(['ReplicaSet', 'web-5'], { running: { startedAt } }),
    ]).at(-1);
  assert.deepEqual(web(OLD), { kind: 'Deployment', name: 'home/web', back: false, detail: '0 of 1 ready' });
  assert.equal(web(NEW)?.back, true);
});

test('a workload that is missing comes with its reason', () => {
  const outcomes = report([
    object('StatefulSet', 'films', { replicas: 1 }, {}),
    pod(['StatefulSet', 'films'], { waiting: { reason: 'ContainerCreating' } }, 'nas'),
    object('DaemonSet', 'agent', {}, { desiredNumberScheduled: 1 }),
    pod(['DaemonSet', 'agent'], { waiting: { reason: 'ImagePullBackOff' } }),
  ]);
  assert.deepEqual(
    outcomes.map(({ name, back, detail }) => [name, back, detail]),
    [
      ['home/photos', true, '1Gi of class block'],
      ['home/nas', false, "it isn't in the backup"],
      ['home/films', false, '0 of 1 ready: it needs the claim home/nas'],
      ['home/agent', false, '0 of 1 ready: ImagePullBackOff'],
    ],
  );
  assert.equal(hasAllData(outcomes), true);
});

test("a bound claim whose files the backup lacks isn't back, and fails the restore", () => {
  const outcomes = report([], []);
  assert.deepEqual([outcomes[0]?.back, hasAllData(outcomes)], [false, false]);
});

test('lost files are named with their claim or without one, and fail the restore', () => {
  const [inside, outside] = ['/block/a/beach.jpg', '/block/ab/x'].map(file =>
    report([], ['/block/a'], [file]),
  );
  assert.equal(inside![0]!.detail, 'files are lost: /beach.jpg');
  assert.deepEqual([outside![0]!.back, outside!.at(-1)!.detail], [true, 'files are lost: /block/ab/x']);
  assert.deepEqual([inside!, outside!].map(hasAllData), [false, false]);
});

test("an excluded claim is reported as empty, doesn't fail the restore, and its pods are awaited", () => {
  const items = [
    claim('films'),
    object('StatefulSet', 'player', { replicas: 1 }, {}),
    pod(['StatefulSet', 'player'], { waiting: { reason: 'ContainerCreating' } }, 'films'),
  ];
  const volumes = [{ ...saved('films', null), excluded: '/block/f', saved: false, partly: false }];
  const [films, player] = outcomesOf(JSON.stringify({ items }), { volumes, lost: [], since });
  assert.deepEqual([films!.back, hasAllData([films!])], [false, true]);
  assert.match(films!.detail, /empty.*kfs\/backup=no/);
  assert.deepEqual([player!.detail, player!.unsaved], ['0 of 1 ready: ContainerCreating', undefined]);
});

test("a database is back when its instances run, whatever the backup's etcd says", () => {
  const outcomes = report([
    object('Cluster', 'db', { instances: 2 }, { readyInstances: 2 }),
    pod(['Cluster', 'db'], { running: { startedAt: NEW } }),
    pod(['Cluster', 'db'], { running: { startedAt: OLD } }),
    { ...object('Cluster', 'new', { instances: 1 }, {}), status: undefined },
  ]);
  assert.deepEqual(
    outcomes.slice(-2).map(({ name, back, detail }) => [name, back, detail]),
    [
      ['home/db', false, '1 of 2 ready'],
      ['home/new', false, '0 of 1 ready'],
    ],
  );
});
