import assert from 'node:assert/strict';
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { test } from 'node:test';
import { ntpReply, serveTime } from './time.ts';

function request(mode: number): Buffer {
  const packet = Buffer.alloc(48);
  packet[0] = (4 << 3) | mode;
  packet.write('question', 40, 'latin1');
  return packet;
}

test('a client gets the time since 1900, and its own stamp back', () => {
  const reply = ntpReply(request(3), 1_000_000_000.5)!;
  assert.equal(reply[0], (4 << 3) | 4);
  assert.equal(reply.readUInt32BE(40), 3_208_988_800);
  assert.equal(reply.readUInt32BE(44), 2 ** 31);
  assert.equal(reply.toString('latin1', 24, 32), 'question');
});

/** The seconds by which the server's answer is ahead of this host's clock. */
async function secondsAhead(later: number): Promise<number> {
  const server = serveTime('127.0.0.1', 0, later);
  await once(server, 'listening');
  const client = createSocket('udp4');
  try {
    client.send(request(3), server.address().port, '127.0.0.1');
    const [reply] = (await once(client, 'message')) as [Buffer];
    return reply.readUInt32BE(40) - 2_208_988_800 - Date.now() / 1000;
  } finally {
    client.close();
    server.close();
  }
}

test('a lab that is ahead of its host tells its own time', async () => {
  assert.ok(Math.abs((await secondsAhead(31)) - 31 * 24 * 3600) < 10);
});

test('after the host has slept, the router tells the new time', async t => {
  t.mock.timers.enable({ apis: ['Date'], now: Date.now() + 8 * 3_600_000 });
  assert.ok(Math.abs(await secondsAhead(0)) < 10);
});

test('what is not a client or too short is not answered', () => {
  assert.equal(ntpReply(request(4), 0), undefined);
  assert.equal(ntpReply(Buffer.alloc(10), 0), undefined);
});
