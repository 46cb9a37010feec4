import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parseKubernetes } from './kubernetes.ts';

const node = (name: string, spec = {}, pods = '110') => ({
  metadata: { name },
  spec,
  status: { allocatable: { cpu: '1800m', memory: '4194304Ki', pods, 'ephemeral-storage': '9000000000' } },
});
const THREE = ['n1', 'n2', 'n3'].map(name => node(name));

const requesting = (requests: object, more = {}) => ({ resources: { requests }, ...more });
const pod = (nodeName: string, requests: object, spec = {}, kind = 'ReplicaSet') => ({
  metadata: { name: 'pod', ownerReferences: [{ kind }] },
  spec: { nodeName, containers: [requesting(requests)], ...spec },
});
const onEach = (requests: object, spec = {}, kind?: string) =>
  THREE.map(({ metadata }) => pod(metadata.name, requests, spec, kind));

const table = (objects: object[]) => ({
  columnDefinitions: [],
  rows: objects.map(object => ({ cells: [], object })),
});
const irreplaceable = (pods: object[], nodes: object[] = THREE) =>
  parseKubernetes(table(nodes), table(pods)).irreplaceable?.join(' ');

test("a node's pods must each find room on one of the other nodes", () => {
  assert.equal(irreplaceable(onEach({ memory: '2Gi', cpu: '900m' })), '');
  assert.equal(irreplaceable(onEach({ memory: '2049Mi' })), 'n1 n2 n3');
  assert.equal(irreplaceable(onEach({ cpu: '1' })), 'n1 n2 n3');
  assert.equal(irreplaceable([...onEach({ memory: '1300M' }), ...onEach({ memory: '13e8' })]), '');
  assert.equal(irreplaceable([pod('n1', { memory: '3Gi' }), ...onEach({ memory: '1100Mi' }).slice(1)]), 'n1');
  assert.equal(irreplaceable([pod('n2', { 'example.org/gpu': '1' })]), 'n2');
});

test("a DaemonSet's pods take room, but don't move", () => {
  const daemons = onEach({ memory: '3Gi' }, {}, 'DaemonSet');
  assert.equal(irreplaceable(daemons), '');
  assert.equal(irreplaceable([...daemons, ...onEach({ memory: '600Mi' })]), 'n1 n2 n3');
});

test("sidecars add to a pod's requests, and other init containers don't", () => {
  const withInit = (memory: string, more = {}) =>
    irreplaceable(onEach({ memory: '2Gi' }, { initContainers: [requesting({ memory }, more)] }));
  assert.equal(withInit('1Gi'), '');
  assert.equal(withInit('3Gi'), 'n1 n2 n3');
  assert.equal(withInit('1Gi', { restartPolicy: 'Always' }), 'n1 n2 n3');
});

test('a node that is cordoned, tainted, or full takes no pods', () => {
  const others = [node('n2', { unschedulable: true }), node('n3', { taints: [{ effect: 'NoSchedule' }] })];
  assert.equal(irreplaceable([pod('n1', {})], [node('n1'), ...others, node('n4', {}, '0')]), 'n1');
});

test("an answer that can't be read is unknown", () => {
  assert.equal(irreplaceable([pod('n1', { memory: 'plenty' })]), undefined);
  assert.equal(irreplaceable([], [{ metadata: { name: 'n1' } }]), undefined);
});
