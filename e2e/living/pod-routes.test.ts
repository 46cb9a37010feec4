/** The book's program for the routes to other nodes' pods, with the real kernel. The API server is a stand-in. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { onMachine, steps } from './machine.ts';

const node = (name: string, podCIDR: string, address: string) =>
  JSON.stringify({
    type: 'ADDED',
    object: {
      metadata: { name },
      spec: { podCIDR },
      status: { addresses: [{ type: 'InternalIP', address }] },
    },
  });

const ENV = {
  NODES: `${node('n1', '10.244.0.0/24', '10.0.0.11')}\n${node('n2', '10.244.1.0/24', '10.0.0.12')}`,
  CREDENTIALS_DIRECTORY: '/',
};

test('the routes come back, whatever has removed them', async () => {
  const seen = await onMachine(
    `stand_in systemd-sysusers true; stand_in curl 'echo "$NODES"; exec sleep 300'
${steps('node-routes-unit')}
ip link add card type veth peer name switch; ip link set switch up; ip link set card up
ip address add 10.0.0.11/24 dev card
while true; do kfs-pod-routes n1 api 10.0.0.11 || true; done >&2 &
routes() { timeout 60 sh -c 'until ip route | grep via; do sleep 0.1; done' || echo missing; sleep 1; }
routes
ip link set card down; ip link set card up; routes
ip address flush dev card; ip address add 10.0.0.11/24 dev card; routes
ip route delete 10.244.1.0/24; routes`,
    ENV,
  );
  assert.deepEqual(
    seen.map(line => line.split(' dev ')[0]),
    Array(4).fill('10.244.1.0/24 via 10.0.0.12'),
  );
});
