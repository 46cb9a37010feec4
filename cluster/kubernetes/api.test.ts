import assert from 'node:assert/strict';
import { once } from 'node:events';
import { type AddressInfo, connect, createServer } from 'node:net';
import { Duplex, PassThrough } from 'node:stream';
import { test } from 'node:test';
import type { Machine } from '../../runner/machine/machine.ts';
import { startApiServer } from '../observe/health/testing/api-server.ts';
import { fullState } from '../pki/testing/lab.ts';
import { lab } from '../testing/plan.ts';
import { getText } from './api.ts';

test('a request ends its tunnel: at an error status, a cut-off response, and the signal', async t => {
  const paths = fullState();
  t.after(await startApiServer(paths, lab()));
  const silent = createServer(socket => socket.resume()).listen(0, '127.0.0.1');
  t.after(() => silent.close());
  await once(silent, 'listening');
  const tunnels: Duplex[] = [];
  const get = (path: string, signal = t.signal, elsewhere?: number) => {
    const tunnel = async (port: number) => {
      const socket = connect(elsewhere ?? port, '127.0.0.1').on('error', () => {});
      // Like ssh's tunnel, this is no socket.
      const stream = Duplex.from({ readable: socket.pipe(new PassThrough()), writable: socket });
      tunnels.push(stream.on('close', () => socket.destroy()));
      return stream;
    };
    return getText({ tunnel } as Machine, paths, path, signal);
  };
  await assert.rejects(get('/nothing'), /returns 404 Not Found/);
  await assert.rejects(get('/cut-off'), /doesn't respond/);
  await assert.rejects(get('/', AbortSignal.timeout(50), (silent.address() as AddressInfo).port));
  await assert.rejects(get('/', AbortSignal.abort()));
  assert.equal(tunnels.filter(({ destroyed }) => destroyed).length, 4);
});
