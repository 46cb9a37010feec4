/** Begins to listen, or says why it cannot and what to do; ends without waiting for whoever is connected. */
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { KfsError } from '../base/errors.ts';

const NEXT: Record<string, string> = {
  EADDRINUSE: 'stop the program that uses this port, or choose another port with --port',
  EADDRNOTAVAIL:
    "correct network.workstation in the plan, or use --address, because this computer doesn't have that address",
  EACCES: 'choose a port above 1023 with --port, because lower ones need root',
};

export interface Listening {
  /** The real one, where 0 was asked for. */
  port: number;
  close(): Promise<void>;
}

export function listen(server: Server, address: string, port: number): Promise<Listening> {
  return new Promise((resolve, reject) => {
    server.once('error', (cause: NodeJS.ErrnoException) => {
      const next = NEXT[cause.code ?? ''];
      reject(
        new KfsError('refused', `can't listen on ${address}:${port}: ${cause.message}`, { cause, next }),
      );
    });
    server.listen(port, address, () => {
      const close = () =>
        new Promise<void>(done => {
          server.close(() => done());
          server.closeAllConnections();
        });
      resolve({ port: (server.address() as AddressInfo).port, close });
    });
  });
}

/** A port of the loopback that was free a moment ago, for a program that can't be asked which one it got. */
export async function freePort(): Promise<number> {
  const { port, close } = await listen(createServer(), '127.0.0.1', 0);
  await close();
  return port;
}
