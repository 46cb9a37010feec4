/** Who reaches what through the book's firewall, with real packets between network namespaces. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { CHECKOUT } from '../../runner/state.ts';
import { onMachine, steps } from '../living/machine.ts';

const PLAN = {
  KFS_SUBNET: '10.77.0.0/24',
  KFS_ADDRESSES_CSV: '10.77.0.11, 10.77.0.12',
  KFS_API_ADDRESS: '10.77.0.10',
  KFS_WORKSTATION: '10.77.0.2',
  KFS_POD_RANGE: '10.244.0.0/16',
  KFS_SERVICE_RANGE: '10.96.0.0/12',
  RULES: readFileSync(join(CHECKOUT, 'software/os-image/files/etc/nftables.conf'), 'utf8'),
};

/** Listens on the ports among its arguments. */
const SERVER = `import signal, socket, sys
held = [socket.create_server(("", int(port)), backlog=99) for port in sys.argv[1:]]
print(flush=True); signal.pause()`;

/**
 * This namespace is n1, with a pod. `lan` has the addresses of everybody else: n2 and one of its pods, the workstation,
 * a NAS, and a television. All of them have routes through n1. The table `proxy` does what kube-proxy would.
 */
const NETWORK = `ip netns add lan; ip netns add pod
echo 1 > /proc/sys/net/ipv4/ip_forward
ip link add card type veth peer name eth0 netns lan
ip link add veth1 type veth peer name eth0 netns pod
ip -batch - <<< 'link set card up
link set veth1 up
address add 10.77.0.11/24 dev card
address add 10.244.0.1/24 dev veth1
route add 10.244.1.0/24 via 10.77.0.12'
ip -n pod -batch - <<< 'link set eth0 up
address add 10.244.0.5/24 dev eth0
route add default via 10.244.0.1'
for address in 10.77.0.{2,5,10,12,99}/24 10.244.1.5/32; do ip -n lan address add $address dev eth0; done
ip -n lan link set eth0 up; ip -n lan route add default via 10.77.0.11
read -r < <(python3 -c "$SERVER" 5000)
read -r < <(ip netns exec pod python3 -c "$SERVER" 80)
read -r < <(ip netns exec lan python3 -c "$SERVER" 80 111 2049 5000)
${steps('base-registry-firewall', 'node-firewall')}
nft --file - <<< "\${RULES//\\/etc//run/etc}"
nft 'add table ip proxy; add chain ip proxy in { type nat hook prerouting priority -100; }
  add rule ip proxy in ip daddr { 10.96.0.7, 10.77.0.11 } tcp dport 30080 dnat to 10.244.0.5:80'`;

const CLIENT = `import socket, sys
try: socket.create_connection((sys.argv[2], int(sys.argv[3])), 2, (sys.argv[1], 0)); print("open")
except TimeoutError: print("closed")`;

const FROM = {
  television: 'lan 10.77.0.99',
  workstation: 'lan 10.77.0.2',
  n2: 'lan 10.77.0.12',
  "n2's pod": 'lan 10.244.1.5',
  pod: 'pod 10.244.0.5',
};
const TO = {
  pod: '10.244.0.5 80',
  ClusterIP: '10.96.0.7 30080',
  NodePort: '10.77.0.11 30080',
  registry: '10.77.0.11 5000',
  "n2's registry": '10.77.0.12 5000',
  "the virtual IP's registry": '10.77.0.10 5000',
  "the NAS's NFS": '10.77.0.5 2049',
  "the NAS's portmapper": '10.77.0.5 111',
  "the NAS's web page": '10.77.0.5 5000',
  "an NFS server in n2's pod": '10.244.1.5 2049',
};

const EXPECTED: [keyof typeof FROM, keyof typeof TO, 'open' | 'closed'][] = [
  ['television', 'pod', 'closed'],
  ['television', 'ClusterIP', 'closed'],
  ['television', 'registry', 'closed'],
  ['television', 'NodePort', 'open'],
  ['workstation', 'pod', 'closed'],
  ['workstation', 'registry', 'open'],
  ['n2', 'pod', 'open'],
  ['n2', 'ClusterIP', 'open'],
  ['n2', 'registry', 'open'],
  ["n2's pod", 'pod', 'open'],
  ['pod', 'registry', 'closed'],
  ['pod', "n2's registry", 'closed'],
  ['pod', "the virtual IP's registry", 'closed'],
  ['pod', "the NAS's NFS", 'closed'],
  ['pod', "the NAS's portmapper", 'closed'],
  ['pod', "the NAS's web page", 'open'],
  ['pod', "an NFS server in n2's pod", 'open'],
];

test('other devices reach only published ports, and pods neither the registry nor NFS', async () => {
  const calls = EXPECTED.map(([from, to], index) => {
    const [namespace, address] = FROM[from].split(' ');
    return `ip netns exec ${namespace} python3 -S -c "$CLIENT" ${address} ${TO[to]} > ${index} & calls+=($!)`;
  });
  const script = `${NETWORK}\n${calls.join('\n')}\nwait "\${calls[@]}"; cat $(seq 0 ${calls.length - 1})`;
  const seen = await onMachine(script, { ...PLAN, SERVER, CLIENT });
  assert.deepEqual(
    EXPECTED.map(([from, to], index) => [from, to, seen[index]]),
    EXPECTED,
  );
});

test('a new OSD is encrypted, on a disk and on a partition that an interrupted run has left unlocked', async () => {
  const seen = await onMachine(
    `stand_in ceph 'case $* in *fsid) echo id;; *) echo "{\\"osds\\":[]}";; esac'
stand_in ceph-volume 'case $2 in list) echo {};; create) echo "$2 $3";; esac'
stand_in lsblk 'case $* in *TYPE,NAME*) printf "part sda8\\nlvm osd\\ncrypt left\\n";; esac'
for program in pvs wipefs udevadm realpath; do stand_in $program :; done
stand_in cryptsetup 'echo "$*"'
${steps('ceph-osd')}`,
    { KFS_DATA_DISKS: '/dev/disk/by-serial/S1 /dev/disk/by-partlabel/osd' },
  );
  const done = seen.filter(line => line !== 'false');
  assert.deepEqual(done, ['create --dmcrypt', 'close -- left', 'create --dmcrypt']);
});
