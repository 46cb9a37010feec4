/** The book's program that tells keepalived whether the API server works. The servers are stand-ins. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { onMachine, steps } from './machine.ts';

/** Each address answers with the status in the file of its name. */
const SERVERS = `https.createServer({ key: fs.readFileSync('key'), cert: fs.readFileSync('/run/etc/kubernetes/pki/ca.crt') },
  ({ socket }, response) => {
    fs.appendFileSync('asked', socket.localAddress + '\\n');
    response.writeHead(Number(fs.readFileSync(socket.localAddress, 'utf8'))).end();
  }).listen(6443, '0.0.0.0');`;

test('a server that is not ready gives the address away only if another one is', async () => {
  const seen = await onMachine(
    `${steps('scale-api-watch')}
mkdir -p /run/etc/kubernetes/pki
openssl req -x509 -newkey ed25519 -noenc -subj /CN=api -addext subjectAltName=IP:127.0.0.1,IP:127.0.0.2 \\
  -keyout key -out /run/etc/kubernetes/pki/ca.crt
answer() { echo "$2" > next; mv next "$1"; }
await() { timeout 60 sh -c "until $1; do sleep 0.1; done" || echo "never: $1"; cat priority; echo; }
answer 127.0.0.1 200; answer 127.0.0.2 500
"$NODE" -e "$SERVERS" &
kfs-api-watch priority 127.0.0.1 127.0.0.1 127.0.0.2 >&2 &
await 'grep -sqx 0 priority'
answer 127.0.0.1 500; await 'test "$(grep -c 127.0.0.2 asked)" -gt 1'
answer 127.0.0.2 200; await 'grep -qx -- -50 priority'
answer 127.0.0.1 200; await 'grep -qx 0 priority'`,
    { SERVERS },
  );
  assert.deepEqual(seen, ['0', '0', '-50', '0']);
});
