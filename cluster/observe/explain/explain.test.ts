import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { appendFileSync, readFileSync, rmSync, statfsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { rootCertificates } from 'node:tls';
import { execa } from 'execa';
import { step } from '../../../runner/book/testing/books.ts';
import { CHECKOUT } from '../../../runner/state.ts';
import { factsOf, linesOf } from './model/details.ts';
import { itemsNamed } from './model/find.ts';
import { recordingOf } from './recording.ts';
import { TestCluster, writes } from './testing/cluster.ts';
import { SSH_UNIT } from './testing/root.ts';

const UNIT = '/etc/systemd/system/shop.service';
const unitText = (address: string) =>
  `[Unit]\nDescription=The shop\n[Service]\nExecStart=/usr/local/bin/shop --listen=${address}:8000 --cert=/etc/shop/a.crt\n[Install]\nWantedBy=multi-user.target\n`;
const BINARY = Buffer.alloc(2 ** 21);
const CERTIFICATE = `${rootCertificates[0]}\n`;
const PASSWORD = 'hunter2-hunter2';
const TMPFS = 0x01021994;
const sha256 = (bytes: string | Buffer) => createHash('sha256').update(bytes).digest('hex');

const SHOP = [
  step('unit', `${writes(UNIT, unitText('$KFS_ADDRESS'))}\nsudo systemctl enable shop.service`),
  step(
    'binary',
    'cd "$(mktemp -d)"\ncurl --remote-name "$KFS_MIRROR/shop/shop"\nsudo install -m 0755 -t /usr/local/bin shop',
  ),
  step(
    'keys',
    `tar --create --directory="$KFS_PKI/shop" . | ssh -F "$KFS_SSH_CONFIG" "$KFS_MACHINE" 'sudo tar --extract --directory=/etc/shop'`,
    'on="workstation" for="all"',
  ),
  step('drawn', 'uuidgen | sudo install -D -m 0644 /dev/stdin /etc/shop/id'),
];

async function shop(t: TestContext) {
  const cluster = new TestCluster(t);
  const { root } = cluster;
  await cluster.edition(SHOP);
  cluster.keep('mirror/shop/shop', BINARY);
  cluster.keep('mirror/shop/SHA256SUMS', `${sha256(BINARY)}  shop\n`);
  cluster.keep('pki/shop/a.crt', CERTIFICATE);
  cluster.keep('pki/shop/password', PASSWORD);
  cluster.ran(['unit', 'binary', 'keys', 'drawn']);
  root.write(UNIT, unitText('192.0.2.21'));
  root.link('/etc/systemd/system/multi-user.target.wants/shop.service', UNIT);
  root.write('/usr/local/bin/shop', BINARY, 0o755);
  root.write('/etc/shop/a.crt', CERTIFICATE);
  root.write('/etc/shop/password', PASSWORD);
  root.write('/etc/shop/id', 'drawn\n');
  root.start('shop.service', { pid: 50, binary: '/usr/local/bin/shop', port: 8000 });
  return cluster;
}

test('what the steps have built has a reason, a reader, and only public contents', async t => {
  const { findings, item, explained, sent } = await (await shop(t)).explain();
  assert.deepEqual(findings, {});
  assert.equal(item(UNIT).text, unitText('192.0.2.21'));
  assert.equal(item('/usr/local/bin/shop').sha256, sha256(BINARY));
  assert.match(item('/etc/shop/a.crt').certificate?.Subject ?? '', /CN=/);
  const [from, readers] = factsOf(item('/etc/shop/a.crt'), explained);
  assert.deepEqual(from?.values, [{ text: 'the step keys (One › A section)', href: '1/one/#step-keys' }]);
  assert.deepEqual(readers, { label: 'Read by', values: [{ text: 'shop.service', item: 'shop.service' }] });
  assert.deepEqual(item<'port'>(':8000/tcp').holders, ['shop.service', 'shop[50]']);
  assert.deepEqual(item<'port'>(':8000/tcp').addresses, ['127.0.0.1']);
  assert.equal(explained.origins[item('/etc/ssh/ssh_config').origin!]?.name, 'ssh');
  assert.equal(item('/etc/ssh/ssh_config').text, 'Host *\n');
  assert.doesNotMatch(recordingOf(explained), /Host \*/);
  assert.equal(JSON.parse(recordingOf(explained)).items.length, explained.items.length);

  const { verdict, withheld, size } = item('/etc/shop/password');
  assert.deepEqual([verdict, withheld, size], ['same', 'secret', undefined]);
  assert.ok(!JSON.stringify(explained).includes(sha256(PASSWORD)));
  assert.deepEqual([item('/etc/shop/id').verdict, item('/etc/shop/id').withheld], ['computed', 'unknown']);
  assert.doesNotMatch(sent, /hunter2|drawn|The shop/);

  const named = (typed: string) => itemsNamed(explained, typed).map(({ name }) => name);
  for (const typed of [
    ':8000',
    '8000',
    'n1:8000',
    '8000/TCP',
    '*:8000',
    '[::]:8000',
    ':::8000',
    '127.0.0.53%lo:8000',
    'n-1.lan:8000',
  ])
    assert.deepEqual(named(typed), [':8000/tcp']);
  assert.deepEqual(['shop', '50', 'sshd', 'a.crt', ':800'].flatMap(named), [
    'shop.service',
    'shop[50]',
    'sshd[40]',
    '/etc/shop/a.crt',
  ]);
});

test('work by hand is found, and no secret in it leaves the machine', async t => {
  const cluster = await shop(t);
  const { root } = cluster;
  const secret = 'correct-horse';
  root.write(
    UNIT,
    root.read(UNIT).replace(/^ExecStart.*/m, `Environment=${secret}\nExecStart=/bin/${secret}`),
  );
  root.link('/etc/shop/a.crt', '/etc/shop/password');
  root.write('/etc/shop/password', secret);
  root.write('/usr/local/bin/shop', BINARY, 0o4755);
  root.remove('/etc/shop/id');
  root.write('/etc/shop/notes.crt', secret);
  root.write('/etc/ssh/ssh_config', secret);
  root.write('/etc/shells', secret);
  root.write('/etc/lvm/backup/mine', secret);
  root.link('/etc/ssl/certs/0123abcd.0', 'other-root.pem');
  root.write('/etc/systemd/system/ssh.service.d/mine.conf', secret);
  root.link(
    '/etc/systemd/system/multi-user.target.wants/idle.service',
    '/usr/lib/systemd/system/idle.service',
  );
  root.link('/etc/systemd/system/multi-user.target.wants/shop.service', '/opt/shop.service');
  root.write('/etc/systemd/system/mine.service', `Description=${secret}`);
  root.start('mine.service', { pid: 60, binary: '/usr/sbin/sshd', port: 2379 }, secret);
  root.start('run-r1.service', { pid: 61, binary: '/usr/sbin/sshd' }, secret);
  root.start('ssh.service', { pid: 62, binary: '/usr/sbin/sshd', port: 2222 });
  root.start('session-3.scope', { pid: 63, binary: '/usr/sbin/sshd', port: 8000 }, secret);
  root.write('/var/lib/dpkg/info/nginx.list', '/etc/nginx.conf\n');
  root.write('/etc/nginx.conf', secret);
  for (let count = 0; count <= 200; count++) root.write(`/opt/big/${count}`, '');
  await execa('mkfifo', [join(root.path, 'etc/fifo')]);

  const { findings, item, sent } = await cluster.explain();
  assert.deepEqual(findings, {
    [UNIT]: 'edited',
    '/etc/shop/a.crt': 'replaced',
    '/etc/shop/password': 'edited',
    '/usr/local/bin/shop': 'rights',
    '/etc/shop/notes.crt': 'foreign',
    '/etc/ssh/ssh_config': 'edited',
    '/etc/shells': 'foreign',
    '/etc/lvm/backup/mine': 'foreign',
    '/etc/ssl/certs/0123abcd.0': 'foreign',
    '/etc/systemd/system/ssh.service.d/mine.conf': 'foreign',
    '/etc/systemd/system/multi-user.target.wants/idle.service': 'foreign',
    '/etc/systemd/system/multi-user.target.wants/shop.service': 'foreign',
    '/etc/systemd/system/mine.service': 'foreign',
    '/etc/nginx.conf': 'installed',
    '/etc/fifo': 'foreign',
    '/opt/big': 'directory',
    'mine.service': 'unit-foreign',
    'run-r1.service': 'unit-transient',
    ':2222/tcp': 'port-foreign',
    ':2379/tcp': 'port-foreign',
    ':8000/tcp': 'port-foreign',
  });
  for (const leak of [secret, PASSWORD, sha256(secret)]) assert.ok(!sent.includes(leak), leak);
  assert.equal(item('ssh.service').verdict, 'unit-changed');
  const differences = linesOf(item(UNIT)).filter(({ change }) => change);
  assert.deepEqual(
    differences.map(({ change, text }) => `${change} ${text.slice(0, 18)}`),
    ['removed ExecStart=/usr/loc', 'added 2 lines, not shown'],
  );
});

test('a file is compared with its step as that ran, whatever the book and the plan say today', async t => {
  const cluster = new TestCluster(t);
  const { root } = cluster;
  const files = (edition: string, names: string[]) =>
    names.map(name => step(name, writes(`/etc/${name}`, `${edition} $KFS_ROUTER\n`)));
  await cluster.edition(
    files('first', ['kept', 'edited', 'retired', 'reverted', 'gone', 'removed', 'failed']),
  );
  cluster.ran(['kept', 'edited', 'retired', 'reverted', 'gone', 'removed', 'failed']);
  await cluster.edition([
    ...files('second', [
      'kept',
      'edited',
      'reverted',
      'gone',
      'removed',
      'failed',
      'pasted',
      'unknown',
      'former',
    ]),
    step('tidy', 'sudo rm --force /etc/removed'),
    step('unrun', 'date | sudo install -D -m 0644 /dev/stdin /etc/edited'),
  ]);
  cluster.ran(['reverted']);
  cluster.ran(['failed'], 'failed');
  cluster.ran(['unknown'], 'proven');
  cluster.ran(['former'], 'done', 'an earlier installation');
  writeFileSync(cluster.paths.plan, readFileSync(cluster.paths.plan, 'utf8').replace('2.1\n', '2.2\n'));
  for (const name of ['kept', 'retired', 'reverted', 'failed', 'unknown'])
    root.write(`/etc/${name}`, 'first 192.0.2.1\n');
  root.write('/etc/edited', 'mine\n');
  root.write('/etc/pasted', 'second 192.0.2.2\n');

  const { findings, item } = await cluster.explain();
  assert.deepEqual(findings, {
    '/etc/edited': 'edited',
    '/etc/gone': 'missing',
    '/etc/reverted': 'edited',
    '/etc/unknown': 'unrecorded',
  });
  assert.deepEqual(
    ['kept', 'failed', 'retired', 'pasted'].map(name => item(`/etc/${name}`).verdict),
    ['older', 'older', 'former', 'same'],
  );
  assert.equal(item('/etc/edited').text, 'first 192.0.2.1\n');
});

test("a copy isn't called changed, or unchanged, when the workstation's file is newer or gone", async t => {
  const cluster = await shop(t);
  cluster.keep('pki/shop/a.crt', `${rootCertificates[1]}\n`, 'new');
  cluster.keep('pki/shop/added.crt', CERTIFICATE, 'new');
  rmSync(cluster.paths.mirror, { recursive: true });
  const { findings, item } = await cluster.explain();
  assert.deepEqual(findings, {});
  assert.equal(item('/etc/shop/a.crt').verdict, 'newer-source');
  assert.equal(item('/etc/shop/a.crt').certificate, undefined);
  assert.equal(item('/usr/local/bin/shop').verdict, 'no-source');
});

test("a key in a certificate's file and the topic of the alerts aren't shown", async t => {
  const cluster = await shop(t);
  const both = `${CERTIFICATE}-----BEGIN PRIVATE KEY-----\nAAAA\n-----END PRIVATE KEY-----\n`;
  cluster.keep('pki/shop/a.crt', both);
  cluster.root.write('/etc/shop/a.crt', both);
  appendFileSync(cluster.paths.plan, 'alerts: { server: "https://ntfy.example.org/my-topic" }\n');
  await cluster.edition([...SHOP, step('alerts', writes('/etc/alerts', 'TO=$KFS_ALERTS_SERVER\nHOUR=8\n'))]);
  cluster.root.write('/etc/alerts', 'TO=https://ntfy.example.org/my-topic\nHOUR=8\n');
  const { item, explained } = await cluster.explain();
  assert.deepEqual([item('/etc/shop/a.crt').verdict, item('/etc/shop/a.crt').withheld], ['same', 'secret']);
  assert.equal(item('/etc/alerts').verdict, 'same');
  assert.doesNotMatch(JSON.stringify(explained), /my-topic|PRIVATE/);
});

test("Ignition's files count until a step replaces them", async t => {
  const cluster = new TestCluster(t);
  const config =
    'storage:\n  files:\n    - { path: /etc/hostname, contents: { inline: $KFS_MACHINE } }\n    - { path: /etc/hosts, contents: { inline: early } }\n';
  await cluster.edition(
    [
      step(
        'config',
        `install -D -m 0600 /dev/stdin "$KFS_STATE/n1.yaml" <<EOF\n${config}EOF`,
        'on="workstation" for="all"',
      ),
      step('hosts', writes('/etc/hosts', 'late\n')),
    ],
    { config: 'config' },
  );
  cluster.root.write('/etc/hostname', 'n1');
  cluster.root.write('/etc/hosts', 'early');
  cluster.ran(['config']);
  assert.deepEqual((await cluster.explain()).findings, {});
  cluster.ran(['hosts', 'config']);
  assert.deepEqual((await cluster.explain()).findings, { '/etc/hosts': 'edited' });
});

test("the image's files stay unchanged when they are only rewritten, as an upgrade of the system does", async t => {
  const cluster = await shop(t);
  const fstab = readFileSync(join(CHECKOUT, 'software/os-image/files/etc/fstab'), 'utf8');
  cluster.root.write('/etc/fstab', fstab.replace('LABEL=root', 'PARTLABEL=root-b'));
  cluster.root.write('/usr/lib/systemd/system/ssh.service', SSH_UNIT);
  assert.deepEqual((await cluster.explain()).findings, {});
  cluster.root.write('/etc/fstab', `${fstab}/dev/sdc /mnt ext4\n`);
  cluster.root.write('/usr/lib/systemd/system/ssh.service', `${SSH_UNIT}#`);
  assert.deepEqual((await cluster.explain()).findings, {
    '/etc/fstab': 'edited',
    '/usr/lib/systemd/system/ssh.service': 'edited',
  });
});

test('a pod may have a port of the machine only if its step says so', async t => {
  const cluster = new TestCluster(t);
  const daemons =
    'kind: DaemonSet\nmetadata: { name: probe, namespace: book }\nhostNetwork: true\nport: 9100\n';
  await cluster.edition([
    step('pods', `kubectl apply --filename=- <<EOF\n${daemons}EOF`, 'on="workstation"'),
  ]);
  for (const [pid, pod, port] of [
    [1001, 'book_probe-x7k2p', 9100],
    [1002, 'book_probe-x7k2q', 9101],
    [1003, 'book_mine-x7k2p', 9080],
  ] as const) {
    const uid = `00000000-0000-0000-0000-00000000${pid}`;
    const scope = `cri-containerd-${pid}.scope`;
    cluster.root.write(`/var/log/pods/${pod}_${uid}/log`, '');
    const cgroup = `/kubepods.slice/kubepods-pod${uid.replaceAll('-', '_')}.slice/${scope}`;
    cluster.root.start(scope, { pid, binary: '/probe', port, cgroup });
  }
  const { findings, item } = await cluster.explain();
  assert.deepEqual(findings, { ':9080/tcp': 'port-foreign', ':9101/tcp': 'port-foreign' });
  assert.equal(item<'process'>('probe[1001]').pod, 'book/probe-x7k2p');
});

test('a file elsewhere is looked at when it is asked for, also through a linked directory', async t => {
  const cluster = await shop(t);
  cluster.root.write('/var/lib/etcd/data', PASSWORD);
  cluster.root.link('/data', 'var/lib/etcd');
  const { findings, item, sent } = await cluster.explain('/data/../data/data');
  assert.deepEqual(findings, {});
  assert.equal(item('/var/lib/etcd/data').verdict, 'outside');
  assert.match(item('/var/lib/etcd/data').purpose ?? '', /^\/var\/lib\/etcd: etcd's data/);
  assert.ok(!sent.includes(PASSWORD));
});

test('Ignition may enable its units in any order, but no others', async t => {
  const cluster = new TestCluster(t);
  const units = ['a', 'b', 'c'].map(name => `{ name: ${name}.mount, enabled: true }`);
  const text = `install -D -m 0600 /dev/stdin "$KFS_STATE/n1.yaml" <<EOF\nsystemd: { units: [${units}] }\nEOF`;
  await cluster.edition([step('config', text, 'on="workstation" for="all"')], { config: 'config' });
  cluster.ran(['config']);
  const preset = '/etc/systemd/system-preset/20-ignition.preset';
  for (const [order, verdict] of [
    ['abc', 'same'],
    ['cab', 'same'],
    ['bac', 'same'],
    ['ab', 'edited'],
    ['abcd', 'edited'],
  ]) {
    cluster.root.write(preset, [...order!].map(name => `enable ${name}.mount\n`).join(''));
    assert.equal((await cluster.explain()).item(preset).verdict, verdict, order);
  }
});

test('comparing a binary neither fills the page cache nor empties it', async t => {
  const cluster = await shop(t);
  const binary = join(cluster.root.path, '/usr/local/bin/shop');
  if (statfsSync(binary).type === TMPFS) return t.skip('a tmpfs keeps all its files in memory');
  const cached = async () =>
    Number((await execa('fincore', ['--bytes', '--noheadings', '--output=RES', binary])).stdout);
  await execa('sync', [binary]);
  assert.deepEqual((await cluster.explain()).findings, {});
  assert.equal(await cached(), BINARY.length);
  await execa('dd', [`if=${binary}`, 'iflag=nocache', 'count=0']);
  assert.deepEqual((await cluster.explain()).findings, {});
  assert.equal(await cached(), 0);
});

test('a migration is a reason for a file only on a cluster that has run what it undoes', async t => {
  const migration = step('move', writes('/etc/moved', 'new\n'), 'on="first" undoes="old"');
  for (const [ran, expected] of [
    [[], ['/etc/moved']],
    [['old'], []],
  ] as const) {
    const cluster = new TestCluster(t);
    await cluster.edition([step('old', 'true')]);
    cluster.ran([...ran]);
    await cluster.edition([migration.replace('step=', 'event=')]);
    cluster.root.write('/etc/moved', 'new\n');
    assert.deepEqual(Object.keys((await cluster.explain()).findings), expected);
  }
});
