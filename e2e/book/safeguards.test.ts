/** The book's own files and filters that keep a cluster safe, run with the real programs but without a machine. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { execa } from 'execa';
import { parse } from 'yaml';
import { stepById } from '../../runner/book/compile.ts';
import { CHECKOUT } from '../../runner/state.ts';
import { book, onMachine } from '../living/machine.ts';

const PLAN = { KFS_POD_RANGE: '10.244.0.0/16', KFS_SERVICE_RANGE: '10.96.0.0/12', KFS_ROUTER: '10.77.0.1' };

/** The command with which a step writes a file, changed to write it to `to`. */
function writes(id: string, name: string, to: string): string {
  const [, hereDocument] = new RegExp(`${name} (<<[^]*?\\nEOF)\\n`).exec(stepById(book, id).text) ?? [];
  assert.ok(hereDocument, `${id} writes ${name}`);
  return `cat > ${to} ${hereDocument}`;
}

/** As root of namespaces that have no way out, with an empty /mnt. Everything in them ends with the script. */
const isolated = (script: string) => onMachine(`mount -t tmpfs tmpfs /mnt\n${script}`, PLAN);

const CARD = `ip link add card type veth peer name switch
ip link set switch up; ip link set card up; ip link set lo up
ip address add 10.77.0.11/24 dev card`;

test('packets for pods and Services reach other machines, but never the router', async () => {
  const seen = await isolated(`${CARD}
ip route add default via 10.77.0.1
ip route add 10.244.1.0/24 via 10.77.0.12
${writes('base-inside', 'inside.nft', '/mnt/inside.nft')}
nft --file /mnt/inside.nft
nft 'add table ip proxy; add chain ip proxy output { type nat hook output priority -100; }'
nft add rule ip proxy output ip daddr 10.96.0.10 dnat to 10.244.1.5
for to in 10.96.0.1 10.244.2.5 10.244.1.5 10.96.0.10 10.78.0.1; do
  if (echo > /dev/udp/$to/9) 2> /dev/null; then echo "$to sent"; else echo "$to refused"; fi
done`);
  assert.deepEqual(seen, [
    '10.96.0.1 refused',
    '10.244.2.5 refused',
    '10.244.1.5 sent',
    '10.96.0.10 sent',
    '10.78.0.1 sent',
  ]);
});

test('every request in a script that the book installs has a time limit', () => {
  const scripts = book.steps.flatMap(({ id, text }) =>
    Array.from(text.matchAll(/\/dev\/stdin \S+ <<'?EOF'?\n(.*?)\nEOF/gs), ([, body = '']) => ({ id, body })),
  );
  const requests = scripts.flatMap(({ id, body }) =>
    Array.from(body.replaceAll(/\\+\n/g, '').matchAll(/\bcurl --.*/g), ([line]) => ({ id, line })),
  );
  assert.ok(requests.length > 5);
  const isLimited = (line: string) => Number(/--(?:max|speed)-time[ =](\d+)/.exec(line)?.[1]) <= 30;
  assert.deepEqual(
    requests.filter(({ line }) => !isLimited(line)),
    [],
  );
});

test('a bootstrap token that looks like a number reaches the API as text', () => {
  const fields = book.steps.flatMap(({ text }) => text.match(/^ *token-(id|secret): .*/gm) ?? []);
  assert.ok(fields.length > 0);
  for (const field of fields)
    assert.deepEqual(Object.values(parse(field.replace(/\$\{.*\}/, '12e345'))), ['12e345']);
});

test('the test of the disks names only the full ones when it fails', async () => {
  const seen = await isolated(`${writes('base-status', 'disks.sh', '/mnt/status')}
df() { printf 'Use%% Mounted\\n40%% /\\n%s /var\\n' "$use"; }
for use in 85% 86%; do (. /mnt/status) || echo BAD; done`);
  assert.deepEqual(seen, ['used: / 40% /var 85%', 'nearly full: /var 86%', 'BAD']);
});

test('kfs-status fails 60 days before the first certificate ends', async () => {
  const seen = await isolated(`${writes('base-status-certificates', 'certificates.sh', '/mnt/status')}
sed -i 's|/etc/|/mnt/|g' /mnt/status
mkdir /mnt/etcd /mnt/kubernetes
issue() {
  openssl req -x509 -newkey ed25519 -noenc -subj /CN=x -keyout /mnt/key -days "$2" -out "/mnt/$1" 2> /dev/null
  if sh -eu /mnt/status > /dev/null; then echo ok; else echo BAD; fi
}
issue etcd/ca.crt 3650; issue kubernetes/apiserver.crt 62; issue etcd/peer.crt 59`);
  assert.deepEqual(seen, ['ok', 'ok', 'BAD']);
});

test("no boot starts LVM's monitor before the book has made it wait for /run/lock", () => {
  const preset = join(CHECKOUT, 'software/os-image/files/usr/lib/systemd/system-preset/85-kfs.preset');
  assert.doesNotMatch(readFileSync(preset, 'utf8'), /^enable lvm/m);
  const first = book.steps.find(({ text }) => text.includes('lvm2-monitor'))!;
  assert.match(first.text, /RequiresMountsFor=\/run\/lock.*systemctl enable --now lvm2-monitor/s);
});

test('ceph-osd erases a used disk only under a name that no other disk can get', async () => {
  const seen =
    await isolated(`sudo() { case $* in *fsid) echo id;; *dump*) echo '{"osds":[]}';; *list*) echo {};; *zap*) echo erased;; esac; }
lsblk() { echo ext4; }
for KFS_DATA_DISKS in /dev/sdb /dev/disk/by-path/pci-0-ata-2 /dev/disk/by-serial/S1; do
  (\n${stepById(book, 'ceph-osd').text}\n) | grep -o 'erased\\|has data on it'
done`);
  assert.deepEqual(seen, ['has data on it', 'has data on it', 'erased']);
});

for (const id of ['scale-gone', 'ceph-osd-former'])
  test(`${id} purges no disk while data is inactive or unfound`, async () => {
    const [, filter = ''] = /'(\.pg_summary[^']*)'/.exec(stepById(book, id).text) ?? [];
    const allows = async (name: string, more = {}) => {
      const input = JSON.stringify({ pg_summary: { num_pg_by_state: [{ name, num: 1 }], ...more } });
      return (await execa('jq', [filter], { input })).stdout;
    };
    assert.equal(await allows('active+undersized+degraded'), 'true');
    assert.equal(await allows('undersized+peered'), 'false');
    assert.equal(await allows('active+recovery_unfound+degraded'), 'false');
    assert.equal(await allows('active+recovering+degraded', { unfound_objects: 1 }), 'false');
  });

test('after a wrong clock, the check fails while a token is from the future, and prints none', async () => {
  const token = (name: string, seconds: number) => {
    // Question marks and angle brackets give the two letters that only base64url has.
    const claims = {
      iss: '??????>>>>>>',
      nbf: Date.now() / 1000 + seconds,
      'kubernetes.io': { pod: { name } },
    };
    const folder = `/mnt/pods/${name}/volumes/kubernetes.io~projected/kube-api-access-pvk46/..data`;
    const payload = Buffer.from(JSON.stringify(claims)).toString('base64url');
    return `mkdir -p ${folder}; printf head.${payload}.signature > ${folder}/token`;
  };
  const check = stepById(book, 'drill-clock-tokens').check!.text.replace('/var/lib/kubelet', '/mnt');
  const seen = await isolated(`sudo() { "$@"; }
check() {\n${check}\n}
${token('coredns', -60)}
${token('provisioner', 3600)}
check || echo fails
${token('provisioner', -60)}
check && echo passes`);
  assert.deepEqual(seen, ['fails', 'passes']);
});
