import assert from 'node:assert/strict';
import { once } from 'node:events';
import { test } from 'node:test';
import { serveTime } from '../../lab/network/time.ts';
import { tellsTime } from './time-server.ts';

test('a server that tells the time is told from a port at which nobody does', async () => {
  const server = serveTime('127.0.0.1', 0);
  await once(server, 'listening');
  const { port } = server.address();
  assert.equal(await tellsTime('127.0.0.1', { port }), true);
  server.close();
  await once(server, 'close');
  assert.equal(await tellsTime('127.0.0.1', { port, patienceMs: 100 }), false);
});
