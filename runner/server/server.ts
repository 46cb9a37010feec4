/** One HTTP server on 127.0.0.1: the built book, and behind the token the runner. Wiring only. */

import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { KfsError } from '../../base/errors.ts';
import type { Plan } from '../plan.ts';
import type { Runner } from '../run/runner.ts';
import type { StatePaths } from '../state.ts';
import type { FurtherServices } from './further.ts';
import type { Endpoint } from './guard.ts';
import { serveRequest } from './http.ts';
import { Hub } from './hub.ts';
import { openSockets } from './socket.ts';
import type { Serve } from './static.ts';

export interface ServerOptions<P extends Plan> {
  runner: Runner<P>;
  further?: FurtherServices | undefined;
  paths: StatePaths;
  pages: Serve;
  /** 0 lets the system choose. */
  port: number;
}

export interface RunningServer<P extends Plan = Plan> {
  /** With the token in the fragment, which no browser sends and no log keeps. */
  url: string;
  port: number;
  hub: Hub<P>;
  /** Lets running steps run. */
  close(): Promise<void>;
}

export async function startServer<P extends Plan>(options: ServerOptions<P>): Promise<RunningServer<P>> {
  const { runner, further, paths, pages, port } = options;
  const endpoint: Endpoint = { port, token: randomBytes(32).toString('hex') };
  const hub = new Hub(runner, randomBytes(8).toString('hex'), paths, further);
  const { runs } = hub;

  const http = createServer((request, response) => {
    const rooms = { ...endpoint, server: hub.server, runs, pages };
    serveRequest(rooms, request, response).catch(() => response.destroy());
  });
  const sockets = openSockets(endpoint, hub);
  http.on('upgrade', sockets.upgrade);
  try {
    endpoint.port = await listen(http, port);
  } catch (error) {
    await sockets.close();
    hub.close();
    throw error;
  }

  const close = async () => {
    hub.close();
    await sockets.close();
    await further?.close();
    const closed = new Promise(done => http.close(done));
    http.closeAllConnections();
    await closed;
    runs.close();
  };
  return {
    url: `http://127.0.0.1:${endpoint.port}/#token=${endpoint.token}`,
    port: endpoint.port,
    hub,
    close,
  };
}

/** Rejects as `startServer` would for this port. */
export async function assertPortFree(port: number): Promise<void> {
  const http = createServer();
  await listen(http, port);
  await new Promise(done => http.close(done).closeAllConnections());
}

/** Why a port can't be had, and what to do, by the system's name for it. */
const NO_PORT: Record<string, { is: string; next: string }> = {
  EADDRINUSE: { is: 'is taken', next: 'Choose another with --port.' },
  EACCES: { is: 'needs root', next: 'Choose one above 1023 with --port.' },
};

async function listen(http: Server, port: number): Promise<number> {
  await once(http.listen({ host: '127.0.0.1', port }), 'listening').catch((error: NodeJS.ErrnoException) => {
    const why = NO_PORT[error.code ?? ''];
    throw why ? new KfsError('usage', `port ${port} ${why.is}`, { next: why.next, cause: error }) : error;
  });
  return (http.address() as AddressInfo).port;
}
