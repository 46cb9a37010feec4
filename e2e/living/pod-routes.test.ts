/** The book's script for the routes to other nodes' pods, with the real kernel and curl. The API server is a stand-in. */
import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { onMachine, steps } from './machine.ts';

const node = (name: string, podCIDR: string | undefined, address: string) => ({
  metadata: { name },
  spec: { podCIDR },
  status: { addresses: [{ type: 'InternalIP', address }] },
});
const N1 = node('n1', '10.244.0.0/24', '10.0.0.11');

/** While the file `frozen` exists, it accepts connections and never responds to them. */
const SERVER = `const tls = https.createServer({ key: fs.readFileSync('pod-routes.key'), cert: fs.readFileSync('ca.crt') },
  (_, response) => response.end(fs.readFileSync('nodes')));
net.createServer(socket => fs.existsSync('frozen') ? fs.writeFileSync('hangs', '') : tls.emit('connection', socket))
  .listen(6443, '127.0.0.1');`;

const ENV = {
  SERVER,
  BEFORE: JSON.stringify({ items: [N1, node('n2', '10.244.1.0/24', '10.0.0.12')] }),
  AFTER: JSON.stringify({
    items: [N1, node('n3', '10.244.2.0/24', '10.0.0.13'), node('n4', undefined, '10.0.0.14')],
  }),
  KFS_MACHINE: 'n1',
  KFS_API_NAME: '127.0.0.1',
  KFS_POD_RANGE: '10.244.0.0/16',
};

const MACHINE = `${steps('node-routes-unit')}
ip link add card type veth peer name switch; ip link set switch up; ip link set card up
ip address add 10.0.0.11/24 dev card
mkdir -p /run/etc/kubernetes/node; cd /run/etc/kubernetes/node
openssl req -x509 -newkey ed25519 -noenc -subj /CN=api -addext subjectAltName=IP:127.0.0.1 -keyout pod-routes.key -out ca.crt
cp ca.crt pod-routes.crt
echo "$BEFORE" > nodes
"$NODE" -e "$SERVER" &
await() { timeout 90 sh -c "until $1; do sleep 0.1; done" >&2 || echo "never: $1"; }
await 'curl --silent --insecure https://127.0.0.1:6443'
start() { kfs-pod-routes n1 127.0.0.1 10.244.0.0/16 >&2 & }
routes() { await "ip route | grep 'via $1'"; ip route | awk '/via/ { print $1, $2, $3 }'; }
status() { if said=$(sh -eu /run/etc/kfs/status.d/routes.sh); then echo "ok $said"; else echo "BAD $said"; fi; }`;

const onNode = (script: string) => onMachine(`${MACHINE}\n${script}`, ENV);

const TO_N2 = '10.244.1.0/24 via 10.0.0.12';

describe('the pod routes', { concurrency: true }, () => {
  test('come back, whatever has removed them', async () => {
    const seen = await onNode(`start; routes
ip link set card down; ip link set card up; routes
ip address flush dev card; ip address add 10.0.0.11/24 dev card; routes
ip route delete 10.244.1.0/24; routes`);
    assert.deepEqual(seen, Array(4).fill(TO_N2));
  });

  test("don't wait for a connection to an API server that hangs", async () => {
    const seen = await onNode(`touch frozen; start; await 'test -e hangs'; rm frozen; routes`);
    assert.deepEqual(seen, [TO_N2]);
  });

  test('stay while the API is silent, and then follow the nodes that came and went', async () => {
    const seen = await onNode(`ip route add 10.9.0.0/24 via 10.0.0.1
start; routes 10.0.0.12
touch frozen; await 'test -e hangs'; rm hangs; await 'test -e hangs'; routes
echo "$AFTER" > nodes; rm frozen; routes 10.0.0.13`);
    const own = '10.9.0.0/24 via 10.0.0.1';
    assert.deepEqual(seen, [own, TO_N2, own, TO_N2, own, '10.244.2.0/24 via 10.0.0.13']);
  });

  test('fail their test in kfs-status if one is missing, or if nobody can tell', async () => {
    const seen = await onNode(`status; ip route add ${TO_N2}; status; touch frozen; status`);
    assert.deepEqual(seen, [
      `BAD the routes need: route replace ${TO_N2}`,
      "ok routes to other nodes' pods: 1",
      "BAD unknown, because the API doesn't list the nodes",
    ]);
  });
});
