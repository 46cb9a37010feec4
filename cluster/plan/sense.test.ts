import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parsePlan } from './load.ts';
import { ONE, replaced, THREE } from './testing/plans.ts';

/** The first reservation is in line 7. */
const reserving = (...reservations: [name: string, mac: string, address: string][]) => {
  const lines = reservations.map(
    ([name, mac, to]) => `    - { name: ${name}, mac: ${mac}, address: ${to} }\n`,
  );
  return replaced(ONE, 'api:', `  reservations:\n${lines.join('')}api:`);
};
const one = (from: string, to: string) => replaced(ONE, from, to);
const CARD = '02:00:00:00:00:09';

/** Each a plan that is right but for one line, and the line and words by which it must be found. */
const BAD: [text: string, line: number, what: RegExp][] = [
  [`${ONE}pods: 192.0.2.0/23\n`, 15, /the pod range .* overlaps the subnet/],
  [`${ONE}services: 192.0.2.128/26\n`, 15, /the Service range .* overlaps the subnet/],
  [`${ONE}services: 10.244.128.0/20\n`, 15, /the Service range .* overlaps the pod range/],
  [`${ONE}pods: 10.0.0.0/8\n`, 15, /the Service range .* overlaps the pod range/],
  [`${ONE}pods: 127.16.0.0/16\n`, 15, /overlaps 127\.0\.0\.0\/8/],
  [`${ONE}services: 239.1.0.0/16\n`, 15, /multicast/],
  [one('192.0.2.21', '10.77.0.21'), 11, /n1 has 10\.77\.0\.21, which is outside the subnet/],
  [one('router: 192.0.2.1', 'router: 10.77.0.1'), 4, /the router .* outside the subnet/],
  [one('192.0.2.10', '10.0.0.10'), 5, /the workstation .* outside the subnet/],
  [one('192.0.2.20', '10.77.0.20'), 7, /the API .* outside the subnet/],
  [one('192.0.2.20', '10.96.0.1'), 7, /the API .* in the Service range/],
  [
    one('workstation: 192.0.2.10', 'devices: 192.0.2.15-192.0.2.99\n  workstation: 192.0.2.10'),
    5,
    /the range for other devices, .* contains the address of n1/,
  ],
  [
    one('workstation: 192.0.2.10', 'devices: 10.77.0.1-10.77.0.9\n  workstation: 192.0.2.10'),
    5,
    /isn't inside the subnet/,
  ],
  [reserving(['nas', CARD, '10.1.1.1']), 7, /no device in the subnet/],
  [reserving(['nas', CARD, '192.0.2.20']), 7, /the address of the API/],
  [reserving(['nas', CARD, '192.0.2.21']), 7, /so has n1/],
  [reserving(['nas', CARD, '192.0.2.5'], ['tv', CARD, '192.0.2.6']), 8, /MAC address .* so has nas/],
  [one('192.0.2.21', '10.244.0.5'), 11, /n1 .* in the pod range/],
  [one('192.0.2.21', '192.0.2.0'), 11, /the address of the network itself/],
  [one('192.0.2.21', '192.0.2.255'), 11, /broadcast/],
  [one('192.0.2.21', '192.0.2.1'), 11, /and so has the router/],
  [one('192.0.2.21', '192.0.2.10'), 11, /and so has the workstation/],
  [replaced(THREE, '192.0.2.23', '192.0.2.22'), 23, /n3 has 192\.0\.2\.22, and so has n2/],
  [one('192.0.2.20', '192.0.2.1'), 7, /the API .* the address of the router/],
  [one('192.0.2.20', '192.0.2.10'), 7, /the API .* the address of the workstation/],
  [replaced(THREE, '192.0.2.20', '192.0.2.21'), 7, /the address of n1, but 3 machines/],
  [replaced(nodeSecond(), '192.0.2.20', '192.0.2.22'), 7, /n2, which doesn't have the role control/],
  [
    one('  workstation', '  dns: [10.244.1.1]\n  workstation'),
    5,
    /the DNS server 10\.244\.1\.1 is in the pod range/,
  ],
  [one('  workstation', '  time: [192.0.2.21]\n  workstation'), 5, /the time server 192\.0\.2\.21 is n1/],
  [tiny(), 3, /room for 2 addresses/],
  [
    `${THREE}pods: 10.244.0.0/23\n`,
    27,
    /has room for 2 machines, because each needs a \/24, but the plan has 3/,
  ],
  [`${ONE}pods: 10.244.0.0/25\n`, 15, /has room for 0 machines/],
  [`${ONE}pods: 8.0.0.0/6\n`, 15, /larger than Kubernetes can divide/],
  [`${ONE}services: 10.96.0.0/29\n`, 15, /too small, because its tenth address/],
  [`${ONE}services: 10.96.0.0/11\n`, 15, /larger than Kubernetes allows/],
  [replaced(THREE, 'name: n3', 'name: n2'), 21, /machine 2 already has the name n2/],
  [
    replaced(THREE, '52:54:00:00:00:03', '52-54-00-00-00-02'),
    22,
    /n2 already has the MAC address 52:54:00:00:00:02/,
  ],
  [one('name: n1', 'name: workstation'), 9, /no machine can have the name `workstation`/],
  [`${ONE}domain: cluster.local\n`, 15, /ends in \.local/],
  [one('api:', 'api:\n  name: api.example.org'), 7, /isn't in the domain/],
  [one('api:', 'api:\n  name: n1.kfs.home.arpa'), 7, /is also the name of the machine n1/],
  [one('name: n1', 'name: api'), 6, /is also the name of the machine api/],
  [one('[etcd, control', '[control'), 12, /no machine has the role etcd/],
  [one('control, ', ''), 12, /no machine has the role control/],
  [one(', node', ''), 12, /no machine has the role node/],
  [replaced(THREE, 'storage, node]', 'node]'), 12, /the first machine, n1, doesn't have the role storage/],
  [
    THREE.replace(/\[etcd, (control, storage, node\]\n.*\n.*\n)$/, '[$1'),
    18,
    /2 machines have the role etcd/,
  ],
  [one('node]', 'node, etcd]'), 12, /the role etcd is listed twice/],
  [one('    data: [/dev/vdb]\n', ''), 9, /n1 has the role storage but no data disk/],
  [one('/dev/vdb', '/dev/vda'), 14, /is the system disk of n1/],
  [
    one('disk: /dev/vda', 'disk: /dev/vda\n    contents: erase'),
    14,
    /erases the disk \/dev\/vda of n1, but this name can move to another disk/,
  ],
  [one('/dev/vdb', '/dev/vda3'), 14, /is the system disk of n1/],
  [one('[/dev/vdb]', '[/dev/vdb, /dev/vdb]'), 14, /listed twice/],
  [one('disk: /dev/vda', 'disk: /dev/nvme0n1p2'), 13, /is a partition/],
  [one('/dev/vdb', '/dev/disk/by-id/ata-x-part1'), 14, /is a partition/],
];

/** Two machines, the second no more than a node. */
function nodeSecond(): string {
  return THREE.replace(/ {2}- name: n3[\s\S]*/, '').replace(/(name: n2\n.*\n.*\n {4}roles: ).*/, '$1[node]');
}

function tiny(): string {
  return replaced(
    replaced(ONE, '192.0.2.0/24', '192.0.2.20/30'),
    'router: 192.0.2.1',
    'router: 192.0.2.22',
  ).replace('192.0.2.10', '192.0.2.22');
}

for (const [text, line, what] of BAD)
  test(`line ${line} is refused: ${what.source}`, () => {
    const { plan, issues } = parsePlan(text, 'cluster.yaml');
    assert.equal(plan, undefined);
    const found = issues.find(issue => what.test(issue.what)) ?? assert.fail(JSON.stringify(issues));
    assert.equal(found.place.line, line, found.what);
    assert.ok(found.next.length > 5);
  });

const GOOD: [why: string, text: string][] = [
  ['one machine with every role', ONE],
  ['three machines with every role', THREE],
  ['a reservation for the workstation', reserving(['desk', CARD, '192.0.2.10'])],
  ['a second machine that only runs pods', nodeSecond()],
  ['the API at the only control machine', replaced(ONE, '192.0.2.20', '192.0.2.21')],
  ['the workstation is the router', replaced(ONE, '192.0.2.10', '192.0.2.1')],
  ['no storage at all', replaced(replaced(ONE, 'storage, ', ''), '    data: [/dev/vdb]\n', '')],
  [
    'DNS and time from outside',
    replaced(ONE, '  workstation', '  dns: [9.9.9.9]\n  time: [time.example.org]\n  workstation'),
  ],
  ['the smallest ranges that do', `${THREE}pods: 10.244.0.0/22\nservices: 10.96.0.0/28\n`],
];

for (const [why, text] of GOOD) {
  test(`makes sense: ${why}`, () => {
    assert.deepEqual(parsePlan(text, 'cluster.yaml').issues, []);
  });
}
