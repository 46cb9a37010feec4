import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Follow } from './follow.ts';

/** A terminal whose requests to attach wait until the test settles them. */
function terminal() {
  const requests = [];
  const sent = [];
  const link = {
    ask: () => new Promise((resolve, reject) => requests.push({ resolve, reject })),
    input: (stream, bytes) => sent.push(`${stream}: ${bytes}`),
    tell() {},
    bind() {},
    unfollow() {},
  };
  const follow = new Follow(link, { shell: 1 }, { write() {} });
  return { follow, requests, sent, type: text => follow.send(Buffer.from(text)) };
}

test('keys that are typed while a terminal attaches arrive once, and in order', async () => {
  const { follow, requests, sent, type } = terminal();
  const joined = follow.join();
  type('l');
  type('s');
  requests[0].resolve({ stream: 7, offset: 0 });
  await joined;
  type('\r');
  assert.deepEqual(sent, ['7: l', '7: s', '7: \r']);
});

test('a connection that comes back types nothing from before', async () => {
  const { follow, requests, sent, type } = terminal();
  const lost = follow.join();
  type('reboot\r');
  requests[0].reject({ reason: 'offline' });
  await lost;
  type('poweroff\r');
  const joined = follow.join();
  requests[1].resolve({ stream: 8, offset: 0 });
  await joined;
  type('w');
  assert.deepEqual(sent, ['8: w']);
});
