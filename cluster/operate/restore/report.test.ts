import assert from 'node:assert/strict';
import { test } from 'node:test';
import { missingIn, type Outcome, outcomesOf, type Restored } from './report.ts';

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
const claim = (name: string) =>
  object('PersistentVolumeClaim', name, { volumeName: name }, { phase: 'Bound' });
const set = (name: string) => object('StatefulSet', name, { replicas: 1 }, {});
const missing = (outcomes: Outcome[]) => missingIn(outcomes).map(({ name }) => name);
const pod = (owner: [string, string], state: object, claimName = 'photos') =>
  object(
    'Pod',
    `${owner[1]}-0`,
    { volumes: [{ persistentVolumeClaim: { claimName } }, {}] },
    { containerStatuses: [{ ready: 'running' in state, state }] },
    owner,
  );
/** A StatefulSet whose pod waits for this claim. */
const waiting = (name: string, claimName: string) => [
  set(name),
  pod(['StatefulSet', name], { waiting: { reason: 'ContainerCreating' } }, claimName),
];
const saved = (name: string, path: string | null) => ({
  ...{ volume: name, claim: `home/${name}`, class: 'block', size: '1Gi', volumeMode: 'Filesystem' },
  path,
});

function report(items: object[], paths = ['/block/a'], lost: string[] = [], more: Partial<Restored> = {}) {
  const volumes = [saved('photos', '/block/a'), { ...saved('nas', null), waived: true }];
  return outcomesOf(JSON.stringify({ items: [claim('photos'), claim('nas'), ...items] }), {
    volumes: volumes.map(one => ({ ...one, saved: paths.includes(one.path ?? ''), partly: false })),
    lost,
    since,
    ...more,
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
    ...waiting('films', 'nas'),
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
  assert.deepEqual(missing(outcomes), ['home/agent']);
});

test("a claim that isn't in the backup fails the restore with its workload, unless the reader has marked it", () => {
  const films = waiting('films', 'nas');
  const volumes = [
    { ...saved('photos', '/block/a'), saved: true, partly: false },
    { ...saved('nas', null), saved: false, partly: false },
  ];
  assert.deepEqual(missing(report(films, [], [], { volumes })), ['home/nas', 'home/films']);
  assert.deepEqual(missing(report(films)), []);
});

test('only a claim that had a volume at the time of the backup can be missing', () => {
  const created = (name: string, creationTimestamp: string) => ({
    ...claim(name),
    metadata: { ...claim(name).metadata, creationTimestamp },
  });
  const pending = object('PersistentVolumeClaim', 'pending', {}, { phase: 'Pending' });
  assert.deepEqual(missing(report([pending, created('later', NEW), created('unlisted', OLD)])), [
    'home/unlisted',
  ]);
});

test("only a rehearsal excuses a failed pull, and never one from the cluster's own registry", () => {
  const pulling = (name: string, image: string, field = 'containerStatuses') => [
    set(name),
    {
      ...pod(['StatefulSet', name], {}),
      status: { [field]: [{ ready: false, image, state: { waiting: { reason: 'ImagePullBackOff' } } }] },
    },
  ];
  const items = [
    ...pulling('public', 'docker.io/library/redis:8'),
    ...pulling('init', 'busybox', 'initContainerStatuses'),
    ...pulling('own', 'registry.home.internal:5000/hello:1'),
    set('podless'),
  ];
  assert.equal(missing(report(items)).length, 4);
  const rehearsed = report(items, undefined, [], { onlyRegistry: 'registry.home.internal:5000' });
  assert.deepEqual(missing(rehearsed), ['home/own', 'home/podless']);
});

test("a bound claim whose files the backup lacks isn't back, and fails the restore", () => {
  const outcomes = report([], []);
  assert.deepEqual(missing(outcomes), ['home/photos']);
});

test('lost files are named with their claim or without one, and fail the restore', () => {
  const [inside, outside] = ['/block/a/beach.jpg', '/block/ab/x'].map(file =>
    report([], ['/block/a'], [file]),
  );
  assert.equal(inside![0]!.detail, 'files are lost: /beach.jpg');
  assert.deepEqual([outside![0]!.back, outside!.at(-1)!.detail], [true, 'files are lost: /block/ab/x']);
  assert.deepEqual([inside!, outside!].map(missing), [['home/photos'], ['of no claim']]);
});

test("an excluded claim is reported as empty, doesn't fail the restore, and its pods are awaited", () => {
  const items = [claim('films'), ...waiting('player', 'films')];
  const volumes = [{ ...saved('films', null), excluded: '/block/f', saved: false, partly: false }];
  const [films, player] = outcomesOf(JSON.stringify({ items }), { volumes, lost: [], since });
  assert.deepEqual([films!.back, missing([films!])], [false, []]);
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
