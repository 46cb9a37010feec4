/** The book's programs for alerts, with the real ntfy. The other machines and the mail server are stand-ins. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { builtFile } from '../../software/built-file.ts';
import { onMachine, steps } from './machine.ts';

/** Each address answers with the file of its name, and not at all without one. */
const MACHINES = `import fs from 'node:fs'; import net from 'node:net';
net.createServer(socket => fs.readFile(socket.localAddress, (_, word) => socket.end(word))).listen(9190, '0.0.0.0');`;

const MAIL = String.raw`import fs from 'node:fs'; import tls from 'node:tls'; import { createInterface } from 'node:readline';
tls.createServer({ key: fs.readFileSync('key'), cert: fs.readFileSync('/run/etc/kfs/alerts/server.pem') }, async socket => {
  socket.write('220 mail\r\n');
  let answer;
  for await (const line of createInterface({ input: socket, crlfDelay: Infinity })) {
    fs.appendFileSync('mail', (answer?.startsWith('334') ? atob(line).replaceAll('\0', '/') : line) + '\n');
    if (answer === '354 go' && line !== '.') continue;
    answer = answer?.startsWith('334') ? '235 ok' : ({ EHLO: '250-mail\r\n250 AUTH PLAIN', AUTH: '334 ', DATA: '354 go' }[line.slice(0, 4)] ?? '250 ok');
    socket.write(answer + '\r\n');
  }
}).listen(465, '127.0.0.1');`;

const ENV = {
  NTFY: await builtFile('ntfy'),
  MACHINES,
  MAIL,
  KFS_ALERTS_SERVER: 'http://127.0.0.1:8090/lab',
  KFS_ALERTS_EMAIL: '',
  KFS_ALERTS_HOUR: '8',
  KFS_CLUSTER: 'lab',
  KFS_MACHINE: 'n2',
  KFS_API_NAME: 'localhost',
  KFS_SUBNET: '127.0.0.0/8',
  KFS_MACHINES: 'n1 n2 n3',
  KFS_ADDRESSES: '127.0.0.11 127.0.0.12 127.0.0.13',
};

/** n2 of three machines. `rounds` prints the titles of the messages that its rounds have sent. */
const CLUSTER = `serve() { "$NTFY" serve --config=/dev/null --cache-file=cache.db --listen-http=127.0.0.1:8090 >&2 & server=$!; await_port 8090; }
serve
"$NODE" -e "$MACHINES" & await_port 9190
${steps('alerts-send', 'alerts-program', 'alerts-timer')}
mkdir /var/lib/kfs-alerts /run/etc/kfs/{status.d,cluster.d}
echo well | tee 127.0.0.11 > 127.0.0.13
for test in status.d/disks status.d/backup cluster.d/ceph; do
  echo "echo said; test ! -e /run/test/$(basename "$test")" > "/run/etc/kfs/$test.sh"
done
messages() { curl --silent "$KFS_ALERTS_SERVER/json?poll=1"; }
rounds() {
  before=$(messages | wc -l)
  for _ in $(seq "$1"); do kfs-alerts; done
  messages | jq -rs ".[$before:] | map(.title) | join(\\" + \\")"
}
rounds 1 > /dev/null
`;

const ADVICE = 'On your workstation, run: kfs health';

const inCluster = (script: string) => onMachine(`${CLUSTER}\n${script}`, ENV);

test('a fault causes one message and its end another, but a single failed round causes none', async () => {
  const seen = await inCluster(`touch disks; rounds 1; rm disks; rounds 3
touch disks; rounds 4; cat /var/lib/kfs-alerts/answer; messages | jq -rs '.[-1].message'
rm disks; rounds 1; rounds 3; cat /var/lib/kfs-alerts/answer`);
  assert.deepEqual(seen, [
    '',
    '',
    'lab/n2: BAD disks',
    'unwell',
    'BAD disks said',
    ADVICE,
    '',
    'lab/n2: well again: disks',
    'well',
  ]);
});

test('a test that runs out of time says so, instead of its last line', async () => {
  const seen = await inCluster(`echo 'echo well so far; timeout 0.01 sleep 9' > /run/etc/kfs/status.d/disks.sh
rounds 2; messages | jq -rs '.[-1].message'`);
  assert.deepEqual(seen, ['lab/n2: BAD disks', 'BAD disks ran out of time', ADVICE]);
});

test('only the reporter speaks for the cluster, and its deputy finishes what it began', async () => {
  const seen = await inCluster(`touch ceph backup; rm 127.0.0.13; rounds 3
echo well > 127.0.0.13; rm 127.0.0.11; rounds 3
echo well > 127.0.0.11; rounds 3
rm ceph backup; rounds 3`);
  assert.deepEqual(seen, [
    '',
    'lab/n2: BAD backup ceph machine-n1',
    'lab/n2: well again: machine-n1',
    'lab/n2: well again: backup ceph',
  ]);
});

test("a message that the server hasn't accepted is sent later", async () => {
  const seen = await inCluster(`touch disks; kfs-alerts; kill "$server"; wait "$server" || true
kfs-alerts || echo failed
serve; rounds 2`);
  assert.deepEqual(seen, ['failed', 'lab/n2: BAD disks']);
});

test('the daily message comes once, and says "all is well" only if every machine is', async () => {
  const seen = await inCluster(`tomorrow() { echo 0 > /var/lib/kfs-alerts/day; }
tomorrow; rounds 1
echo 'NAMES=(n2 n3) ADDRESSES=(127.0.0.12 127.0.0.13)' > /run/etc/kfs/machines.env
tomorrow; rounds 2
echo unwell > 127.0.0.13; tomorrow; rounds 2; messages | jq -rs '.[-1].message'`);
  assert.deepEqual(seen, ['', 'lab/n2: all is well', 'lab/n2: still not well', 'n3 is unwell', ADVICE]);
});

test('an e-mail goes out over TLS, with a login as Windows saves it', async () => {
  const seen = await onMachine(
    String.raw`mkdir -p /run/etc/kfs/alerts
openssl req -x509 -newkey rsa:2048 -noenc -subj /CN=localhost -keyout key -out /run/etc/kfs/alerts/server.pem
printf '\xef\xbb\xbf%s\r\n' 'me:a "b" \c' > /run/etc/kfs/alerts/login
"$NODE" -e "$MAIL" & await_port 465
${steps('alerts-send')}
grep -E '^(/me|RCPT|Subject|This)' mail`,
    { ...ENV, KFS_ALERTS_SERVER: 'smtps://localhost:465', KFS_ALERTS_EMAIL: 'me@example.org' },
  );
  assert.deepEqual(seen, [
    '/me/a "b" \\c',
    'RCPT TO:<me@example.org>',
    'Subject: lab/n2: a test',
    'This machine can reach you.',
  ]);
});

test('every machine reports its own old image, not only the reporter', async () => {
  const seen = await inCluster(`echo false > /run/etc/kfs/cluster.d/updates.sh; rounds 2`);
  assert.deepEqual(seen, ['lab/n2: BAD updates']);
});

test('the state that the shell script of 1.0.0 has left repeats no alert, and loses none', async () => {
  const seen = await inCluster(`echo "echo 'cause: a  b'; false" > /run/etc/kfs/status.d/units.sh; touch disks
(cd /var/lib/kfs-alerts; printf '%s\\n' disks units > bad; printf '%s\\n' backup units > told
  echo 'units a  b' | tee causes > causes.told)
rounds 1; rounds 2`);
  assert.deepEqual(seen, ['lab/n2: BAD disks + lab/n2: well again: backup', '']);
});

test('no text is refused for its length or its bytes', async () => {
  const seen = await inCluster(String.raw`LANG=C.UTF-8 kfs-send long "x$(printf 'ё%.0s' {1..3000})"
kfs-send broken "$(printf '\xff%.0s' {1..2000}) end"
messages | jq -rs '.[-2:][].message[-3:]'`);
  assert.deepEqual(seen, ['ёё?', 'end']);
});

test('a redirect or a login page is a failure, and a token alone is a login', async () => {
  const seen = await inCluster(`"$NODE" -e 'http.createServer(({ url, headers }, response) => {
  fs.writeFileSync("login", atob(headers.authorization.slice(6)));
  response.writeHead(Number(url.slice(1)), { location: "/" }).end(url === "/200" ? "<html>" : "");
}).listen(8080, "127.0.0.1")' & await_port 8080
mkdir -p /run/etc/kfs/alerts; echo tk_a > /run/etc/kfs/alerts/login
for status in 301 200; do
  echo "SERVER=http://127.0.0.1:8080/$status" >> /run/etc/kfs/alerts.env
  kfs-send title text || echo failed
done
cat login`);
  assert.deepEqual(seen, ['failed', 'failed', ':tk_a']);
});

test("a standing warning of Ceph hides no dead disk, and a dead disk doesn't hide a second one", async () => {
  const seen = await inCluster(`${steps('alerts-cluster-tests', 'alerts-pods', 'alerts-quotas')}
install -D /dev/null /run/etc/ceph/ceph.client.admin.keyring; stand_in ceph 'cat /run/test/health'
echo 'NAMES=(n2) ADDRESSES=(127.0.0.12)' > /run/etc/kfs/machines.env
down() { jq -n '{ status: "HEALTH_WARN", checks: { SLOW: { summary: { message: "slow" } },
  OSD_DOWN: { summary: { message: "down" }, detail: [{ message: $ARGS.positional[] }] } } } |
  del(.checks[] | select(.detail == []))' --args "$@" > health; rounds 3; }
down; down osd.1; down osd.1 osd.2; down; down osd.1`);
  const FURTHER = 'lab/n2: a further fault: ceph';
  assert.deepEqual(seen, ['lab/n2: BAD ceph', FURTHER, FURTHER, '', FURTHER]);
});

test("kfs-status names the pods that haven't been ready for 15 minutes, but not with --machine", async () => {
  const ago = (minutes: number) => `${new Date(Date.now() - minutes * 60_000).toISOString().slice(0, 19)}Z`;
  const pod = (name: string, phase: string, status?: string, minutes = 16) => ({
    metadata: { namespace: 'home', name, creationTimestamp: ago(60) },
    status: { phase, conditions: status && [{ type: 'Ready', status, lastTransitionTime: ago(minutes) }] },
  });
  const items = [
    ...[pod('no-node', 'Pending'), pod('no-image', 'Pending', 'False'), pod('well', 'Running', 'True')],
    ...[pod('restarting', 'Running', 'False', 2), pod('job', 'Succeeded', 'False')],
  ];
  const seen = await onMachine(
    `${steps('base-status', 'alerts-cluster-tests', 'alerts-pods', 'alerts-quotas')}
rm /run/etc/kfs/status.d/*; echo 'echo own' > /run/etc/kfs/status.d/ceph.sh; echo API= > /run/etc/kfs/alerts.env
install -D /dev/null /run/etc/kubernetes/pki/alerts.key; stand_in curl 'echo "$PODS"'
kfs-status || echo failed; kfs-status --machine`,
    { ...ENV, PODS: JSON.stringify({ items }) },
  );
  assert.deepEqual(seen, [
    'ok   ceph         other machines test this',
    'BAD  pods         not ready for 15 minutes: home/no-node home/no-image',
    'ok   quotas       shared claims that are nearly full: none',
    'failed',
    'ok   ceph         own',
  ]);
});

test('a hang of the network card is a fault, and so is a log that cannot be read', async () => {
  const seen = await onMachine(
    `${steps('alerts-card')}
for log in true 'echo e1000e 0000:00:1f.6 eno1: Detected Hardware Unit Hang:' false; do
  stand_in journalctl "$log"
  sh -eu /run/etc/kfs/status.d/card.sh > /dev/null && echo ok || echo BAD
done`,
    ENV,
  );
  assert.deepEqual(seen, ['ok', 'BAD', 'BAD']);
});
