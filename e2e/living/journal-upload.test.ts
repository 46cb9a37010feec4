/** The book's script that sends the journal. The journal is a file, and the server keeps what it accepts in another. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { onMachine, steps } from './machine.ts';

const SERVER = `import fs from 'node:fs'; import https from 'node:https'; import { text } from 'node:stream/consumers';
const tls = { key: fs.readFileSync('key'), cert: fs.readFileSync('server.crt') };
https.createServer(tls, async (request, response) => {
  const body = await text(request);
  const isKnown = request.headers.authorization === 'Bearer secret' && request.headers.host === 'metrics.test';
  response.statusCode = fs.existsSync('down') ? 503 : isKnown ? 200 : 401;
  if (response.statusCode === 200) fs.appendFileSync('stored', body + '\\n');
  response.end();
}).listen(443, '127.0.0.1');`;

const MACHINE = `${steps('logs-journal')}
openssl req -x509 -newkey ed25519 -noenc -keyout key -out server.crt -subj /CN=server \\
  -addext subjectAltName=DNS:metrics.test 2> /dev/null
echo secret > token
touch journal stored
mkdir /var/lib/journal-upload
stand_in journalctl 'cursor=\${*: -1}; [[ $cursor = --after-cursor=s=* ]] || cursor=0
  exec tail --follow --pid=$PPID --lines=+$((\${cursor##*=} + 1)) /run/test/journal'
"$NODE" -e "$SERVER" &
await() { timeout 60 bash -c "until $1; do sleep 0.05; done" 2> /dev/null; }
await ': > /dev/tcp/127.0.0.1/443'
start() {
  STATE_DIRECTORY=/var/lib/journal-upload CREDENTIALS_DIRECTORY=. \\
    kfs-journal-upload "\${1:-metrics.test}" 127.0.0.1:443 server.crt & script=$!
}
log() {
  echo "{ \\"__CURSOR\\": \\"s=$(($(wc -l < journal) + 1))\\", $1 }" >> journal
}
sent() { await "grep -qx s=$(wc -l < journal) /var/lib/journal-upload/cursor"; }
refused() { await 'test -s /var/lib/journal-upload/failing'; }
status() { sh -eu /run/etc/kfs/cluster.d/logs.sh | sed 's/ since [0-9]*:[0-9]*//'; echo "\${PIPESTATUS[0]}"; }
`;

const run = (script: string) =>
  onMachine(MACHINE + script, { SERVER, KFS_DOMAIN: 'test', KFS_DOOR_ADDRESS: '127.0.0.1' });

test('an outage and a restart neither lose nor repeat an entry, and only a long outage is a failure', async () => {
  const seen = await run(`log '"MESSAGE": "before", "_SYSTEMD_UNIT": "etcd.service", "PRIORITY": "3"'
log '"MESSAGE": [98, 255, 27], "SYSLOG_IDENTIFIER": "kernel"'
start; sent
touch down; log '"MESSAGE": "during", "UNIT": "kubelet.service", "_SYSTEMD_UNIT": "init.scope"'; refused; status
touch --date=-16minutes /var/lib/journal-upload/failing; status
kill "$script"; rm down; start; sent; status
jq -c --arg name "$HOSTNAME" '[.machine == $name, .unit, .level, ._msg]' stored`);
  assert.deepEqual(seen, [
    ...['not sent: 503 Service Unavailable', '0', 'not sent: 503 Service Unavailable', '1'],
    ...['the server accepts the journal', '0'],
    '[true,"etcd.service","error","before"]',
    '[true,"kernel","info","b\ufffd\\u001b"]',
    '[true,"kubelet.service","info","during"]',
  ]);
});

test('a server with a certificate for another name gets nothing', async () => {
  const [problem, , stored] = await run(
    `log '"MESSAGE": "x"'; start other.test; refused; status; wc -l < stored`,
  );
  assert.match(problem!, /CERTIFICATE_VERIFY_FAILED/);
  assert.equal(stored, '0');
});
