import assert from 'node:assert/strict';
import { Server } from 'node:net';
import { test } from 'node:test';
import { statePaths } from '../state.ts';
import { startServer } from './server.ts';
import { serverFixture } from './testing/server-fixture.ts';

for (const [code, message] of [
  ['EADDRINUSE', 'port 80 is taken'],
  ['EACCES', 'port 80 needs root'],
] as const)
  test(`${message}: this is said for ${code}`, async t => {
    await using fixture = await serverFixture();
    const { runner, folder } = fixture;
    // Whether the system gives this port depends on who runs the test, so it isn't asked.
    t.mock.method(Server.prototype, 'listen', function (this: Server) {
      process.nextTick(() => this.emit('error', Object.assign(new Error(code), { code })));
      return this;
    });
    const started = startServer({ runner, paths: statePaths(folder), pages: () => {}, port: 80 });
    await assert.rejects(started, { code: 'usage', message });
  });
