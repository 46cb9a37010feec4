import assert from 'node:assert/strict';
import { test } from 'node:test';
import { KfsError } from '../../../base/errors.ts';
import { STEPS } from '../../known-steps.ts';
import { assess } from './assess.ts';
import type { Health, PartId } from './model.ts';
import { parsePulse } from './pulse.ts';
import type { Seen } from './seen.ts';
import { fresh, NOW, wellCluster } from './testing/seen.ts';

const part = ({ parts }: Health, id: PartId) => parts.find(part => part.id === id)!;
const silence = (seen: Seen, name: string) =>
  Object.assign(seen.machines.get(name)!.pulse, { at: NOW - 8500 });
const fail = (seen: Seen, name: string, test: string, text = 'broken') =>
  seen.machines.get(name)!.status.value!.push({ name: test, ok: false, text });

for (const count of [1, 3, 50]) {
  test(`a complete cluster of ${count} is well in every part`, () => {
    const health = assess(wellCluster(count));
    assert.equal(health.verdict, 'well');
    assert.deepEqual([...health.faults, ...health.warnings], []);
    assert.deepEqual(new Set(health.parts.map(({ state }) => state)), new Set(['ok']));
    assert.equal(part(health, 'address').lines[0], 'n1 has the virtual IP 10.77.0.10.');
    assert.equal(part(health, 'etcd').lines[1], 'n1 is the leader.');
  });
}

test('a machine without an answer for eight seconds is a fault, and no longer has the address or leads', () => {
  const seen = wellCluster();
  silence(seen, 'n1');
  const health = assess(seen);
  assert.equal(health.headline, 'n1 doesn’t respond.');
  assert.equal(health.machines[0]!.heardAt, NOW - 8500);
  assert.equal(health.machines[0]!.hasApiAddress, undefined);
  assert.deepEqual(part(health, 'etcd').lines, [
    'No leader is known.',
    '2 of 3 members up, and a write needs 2.',
  ]);
  assert.deepEqual(health.warnings, []);
});

test('a lab machine without its cable is silent at once, and stays so until it answers again', () => {
  const seen = wellCluster();
  seen.lab.set('n2', { power: 'on', cable: 'out' });
  assert.equal(assess(seen).faults[0]!.next, 'Plug it in: `kfs lab cable n2 in`.');
  seen.lab.set('n2', { power: 'on', cable: 'in' });
  seen.machines.get('n2')!.goneAt = NOW - 500;
  assert.equal(assess(seen).machines[1]!.state, 'silent');
});

test('a suspended Flux, and a site without a route, are one warning each, and no fault', () => {
  const seen = wellCluster();
  for (const { status } of seen.machines.values())
    status.value!.push(
      { name: 'gitops', ok: true, text: 'suspended: Flux deploys nothing' },
      { name: 'websites', ok: true, text: 'responding: front-door; not deployed yet: news' },
    );
  const { verdict, warnings } = assess(seen);
  assert.equal(verdict, 'well');
  assert.deepEqual(
    warnings.map(({ text }) => text),
    ['GitOps is suspended: Flux deploys nothing', 'Sites not deployed yet: news'],
  );
});

test('a changed host key is reported as that, with its own advice', () => {
  const seen = wellCluster();
  seen.machines.get('n3')!.pulse.problem = new KfsError('host-key-changed', 'the key differs', {
    next: 'Stop.',
  });
  assert.partialDeepStrictEqual(assess(seen).faults, [{ text: 'the key differs', next: 'Stop.' }]);
});

test('a test that fails is a fault with a cure, whether the program knows the test or not', () => {
  const seen = wellCluster();
  fail(seen, 'n1', 'etcd');
  fail(seen, 'n2', 'fans');
  fail(seen, 'n3', '$(reboot)');
  const { headline, faults } = assess(seen);
  assert.equal(headline, '3 tests fail.');
  assert.deepEqual(
    faults.map(({ next }) => next),
    [
      'On n1, run `sudo journalctl -e -u etcd`.',
      'On n2, run `sudo sh -eux /etc/kfs/status.d/fans.sh`.',
      'On n3, run `sudo kfs-status`.',
    ],
  );
});

test('what kfs-status said before a machine came back counts neither for it nor against it', () => {
  const seen = wellCluster();
  fail(seen, 'n2', 'etcd');
  seen.machines.get('n2')!.backAt = NOW - 1500;
  assert.partialDeepStrictEqual(assess(seen), { verdict: 'asking', headline: 'Checking n2…' });
});

test('details warn, and only kfs-status decides', () => {
  const seen = wellCluster();
  Object.assign(seen.kubernetes.value!.nodes[1]!, { ready: false, status: 'NotReady' });
  seen.machines.get('n3')!.pulse.value!.addresses.push('10.77.0.10');
  seen.workstation.certificates[0]!.due = true;
  seen.workstation.keysBackup!.complete = false;
  const health = assess(seen);
  assert.equal(health.verdict, 'well');
  assert.deepEqual(
    health.warnings.map(({ text }) => text),
    [
      'n1 and n3 have the virtual IP 10.77.0.10',
      'The node n2 is NotReady',
      '1 certificate is due for renewal',
      'The backup lacks your newest keys or certificates',
    ],
  );
});

test('with the API down, it says when it last responded, and the other parts go on', () => {
  const seen = wellCluster();
  Object.assign(seen.kubernetes, { at: NOW - 9000, problem: new Error('refused') });
  const health = assess(seen);
  assert.partialDeepStrictEqual(part(health, 'kubernetes'), { state: 'attention', asOf: NOW - 9000 });
  assert.deepEqual(part(health, 'kubernetes').lines, ['No API server responds.']);
  assert.equal(part(health, 'ceph').state, 'ok');
});

test('a part appears with its step or with its first sign of life, and is no trouble before', () => {
  const seen = { ...wellCluster(1), ceph: { problem: new Error('not running') }, kubernetes: {} };
  seen.machines.set('n1', { since: 0, pulse: fresh(parsePulse('')), status: fresh(null) });
  const later = () => assess(seen).parts.flatMap(({ id, state }) => (state === 'later' ? [id] : []));
  assert.deepEqual(later(), ['etcd', 'address', 'ceph', 'kubernetes']);
  assert.partialDeepStrictEqual(assess(seen), { verdict: 'well', headline: 'n1 is up.' });
  assert.deepEqual(assess(seen).warnings, []);
  seen.machines.get('n1')!.pulse = fresh(parsePulse('etcd_enabled\n'));
  seen.workstation.built.add('ceph-monitor');
  assert.deepEqual(later(), ['address', 'kubernetes']);
  assert.deepEqual(part(assess(seen), 'ceph').lines, ['No monitor responds.']);
});

test('a machine that is only planned, or still joins, is no fault', () => {
  const seen = wellCluster(5);
  seen.machines.delete('n5');
  seen.workstation.installed.delete('n5');
  seen.kubernetes.value!.nodes.pop();
  seen.workstation.joining.push('n4');
  fail(seen, 'n4', 'node');
  const health = assess(seen);
  assert.equal(health.verdict, 'well');
  assert.deepEqual(part(health, 'machines').lines.slice(1), [
    'Joining: n4.',
    'Not installed yet: n5.',
    'You can lose one machine now.',
  ]);
});

test('without a journal, a dead machine is still missed if the cluster knows it', () => {
  const seen = wellCluster();
  seen.workstation.installed.clear();
  seen.machines.set('n3', { since: 0, pulse: { problem: new Error('no route') }, status: {} });
  assert.equal(assess(seen).headline, 'n3 doesn’t respond.');
});

test('the last backups are the newest snapshot of any machine, and the backup of the keys', () => {
  const seen = wellCluster();
  const row = seen.machines.get('n2')!.status.value!.find(({ name }) => name === 'snapshots')!;
  row.text = 'newest: etcd-20270101T090000Z.db';
  assert.deepEqual(part(assess(seen), 'backups').lines, [
    'Last etcd snapshot: 3 hours ago.',
    'Last backup of the keys: 60 minutes ago.',
  ]);
});

test('without a report, only a cluster that lacks backups is sent to their chapter', () => {
  const line = (...steps: string[]) => {
    const seen = wellCluster();
    seen.workstation.built = new Set([STEPS.health.volumes, ...steps]);
    return part(assess(seen), 'backups').lines[0]!;
  };
  assert.match(line(), /See the chapter Backups/);
  assert.match(line(STEPS.health.backups), /No machine has reported/);
});

test('a machine can be lost only if all that takes over is known to be there', () => {
  const answer = (spoil: (seen: Seen) => unknown, count = 3) => {
    const seen = wellCluster(count);
    spoil(seen);
    return part(assess(seen), 'machines').lines.at(-1)!;
  };
  assert.equal(
    answer(() => {}),
    'You can lose one machine now.',
  );
  assert.match(
    answer(() => {}, 2),
    /takes three/,
  );
  const spoiled: [(seen: Seen) => unknown, RegExp][] = [
    [seen => delete seen.machines.get('n3')!.pulse.value!.keepalived, /keepalived doesn’t run on n3/],
    [seen => seen.kubernetes.value!.pods.map(pod => Object.assign(pod, { node: 'n1' })), /DNS isn’t ready/],
    [seen => silence(seen, 'n2'), /missing already/],
    [seen => fail(seen, 'n2', 'address'), /not all tests/],
    [seen => Object.assign(seen.machines.get('n2')!.pulse, { value: parsePulse('') }), /etcd needs every/],
    [seen => seen.ceph.value!.copies.unshift(1), /only 1 replica/],
    [seen => Object.assign(seen.ceph.value!.metadataServers!, { standby: 0 }), /no standby metadata server/],
    [seen => Object.assign(seen.ceph.value!, { metadataServers: null }), /CephFS is unknown/],
    [seen => seen.kubernetes.value!.irreplaceable!.push('n2'), /the pods of n2 request more/],
    [seen => Object.assign(seen.kubernetes.value!, { irreplaceable: undefined }), /unknown whether the pods/],
    [seen => seen.ceph.value!.quorum.pop(), /every monitor/],
    [seen => seen.ceph.value!.groups.push({ state: 'active+degraded', count: 1 }), /aren’t complete/],
    [seen => Object.assign(seen.ceph, { at: NOW - 61_000 }), /unknown/],
  ];
  for (const [spoil, reason] of spoiled) assert.match(answer(spoil), reason);
});

test('an answer that is old, or that counts on a dead machine, gets no tick', () => {
  const [old, dead] = [wellCluster(), wellCluster()];
  old.kubernetes.at = NOW - 61_000;
  assert.equal(part(assess(old), 'kubernetes').state, 'asking');
  silence(dead, 'n1');
  assert.partialDeepStrictEqual(part(assess(dead), 'kubernetes'), {
    state: 'attention',
    lines: ['2 of 3 nodes ready.'],
  });
  assert.equal(part(assess(dead), 'ceph').state, 'attention');
});

test('volumes without a backup, and three machines without Scale out, get attention', () => {
  const seen = wellCluster();
  delete seen.machines.get('n2')!.pulse.value!.keepalived;
  seen.workstation.built.add(STEPS.health.volumes);
  assert.match(assess(seen).warnings[0]!.text, /can’t move to n2/);
  const after = (name: string, ok: boolean, text: string) => {
    seen.machines.get(name)!.status.value!.push({ name: 'backup', ok, text });
    return part(assess(seen), 'backups').state;
  };
  assert.equal(after('n1', true, 'other machines take the backups'), 'attention');
  assert.equal(after('n2', true, '9 MiB, 3 hours old'), 'ok');
  assert.equal(after('n3', false, 'the last attempt was cut off'), 'attention');
});

test("a fault of the whole cluster is named once, and an unsaved claim takes the backups' tick", () => {
  const seen = wellCluster();
  for (const { status } of seen.machines.values())
    status.value!.push(
      { name: 'unsaved', ok: false, text: 'home/nas' },
      { name: 'own', ok: false, text: '' },
    );
  const health = assess(seen);
  assert.deepEqual(
    health.faults.map(({ machine }) => machine),
    ['n1', 'n1', 'n2', 'n3'],
  );
  assert.equal(part(health, 'backups').state, 'attention');
});
