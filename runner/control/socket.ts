/** The Unix socket on which `kfs start` takes work from commands. Only the state directory's owner can reach it. */
import { once } from 'node:events';
import { chmodSync, closeSync, mkdirSync, openSync, rmSync } from 'node:fs';
import { connect, createServer, type Socket } from 'node:net';
import { join } from 'node:path';
import type { StatePaths } from '../state.ts';

const LONGEST_PATH = 100;

/** A socket's path must be short, so a long one goes through a descriptor of its directory. */
function address({ control }: StatePaths): { path: string; release(): void } {
  const path = join(control, 'socket');
  if (Buffer.byteLength(path) <= LONGEST_PATH) return { path, release: () => {} };
  const descriptor = openSync(control, 'r');
  return { path: `/proc/self/fd/${descriptor}/socket`, release: () => closeSync(descriptor) };
}

/** The caller owns the journal, so an existing socket is a dead runner's. Returns the function that stops listening. */
export async function listen(paths: StatePaths, accept: (socket: Socket) => void): Promise<() => void> {
  mkdirSync(paths.control, { recursive: true });
  chmodSync(paths.control, 0o700);
  const { path, release } = address(paths);
  rmSync(path, { force: true });
  const server = createServer(accept).listen(path);
  await once(server, 'listening');
  return () => void server.close(release);
}

/** Undefined if no runner listens, or if it belongs to somebody else. */
export async function dial(paths: StatePaths): Promise<Socket | undefined> {
  try {
    const { path, release } = address(paths);
    const socket = connect(path);
    await once(socket, 'connect').finally(release);
    return socket;
  } catch {
    return undefined;
  }
}

export const isServed = async (paths: StatePaths): Promise<boolean> =>
  (await dial(paths))?.destroy() !== undefined;
