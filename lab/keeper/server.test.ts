import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createConnection } from 'node:net';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { after, test } from 'node:test';
import { KfsError } from '../../base/errors.ts';
import { tempFolder } from '../../base/testing/temp-folder.ts';
import { ask } from './protocol.ts';
import { requestServer } from './server.ts';

const socket = join(tempFolder(), 'keeper.sock');
const server = requestServer(async request => {
  if (request.type === 'status') return { ok: true };
  throw new KfsError('refused', 'not now', { next: 'later' });
});
await once(server.listen(socket), 'listening');
after(() => server.close());

/** What is answered to a raw line. */
async function send(line: string): Promise<string> {
  const client = createConnection(socket);
  client.write(line);
  return text(client);
}

test('a line that is no request is answered with an error, and the next request as ever', {
  timeout: 120_000,
}, async () => {
  for (const line of ['{"type":\n', '\n', 'null\n', '{"type":"status"}{"type":"status"}\n']) {
    const answer = JSON.parse(await send(line)) as { ok: boolean; message: string };
    assert.equal(answer.ok, false, line);
    assert.ok(answer.message);
  }
  assert.equal(await ask(socket, { type: 'status' }), undefined);
});

test('a refusal comes back as the error that it is', async () => {
  await assert.rejects(ask(socket, { type: 'down' }), { code: 'refused', message: 'not now', next: 'later' });
});
