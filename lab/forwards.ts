/**
 * Ports on the host's loopback that lead to an address in the lab, for programs that can't run inside it. They end with
 * the lab, and start with it again at the same port.
 */
import { once } from 'node:events';
import { type AddressInfo, createServer, type Server } from 'node:net';
import { join } from 'node:path';
import { execa } from 'execa';
import { z } from 'zod';
import { KfsError } from '../base/errors.ts';
import { readJsonIfIntact } from '../base/json-file.ts';
import { replaceFile } from '../base/replace-file.ts';
import { notedPid } from './noted-process.ts';
import type { LabPaths } from './paths.ts';
import { insideLabArgv } from './ssh.ts';

export const LOOPBACK = '127.0.0.1';

/** `outside` is the port on the host. */
const forwardSchema = z.object({ address: z.string(), port: z.number(), outside: z.number() });
export type Forward = z.infer<typeof forwardSchema>;

const FORWARDER = join(import.meta.dirname, 'network', 'forwarder.ts');

const remembered = (paths: LabPaths): Forward[] =>
  readJsonIfIntact(paths.forwards, z.array(forwardSchema)) ?? [];

/** Resolves with the port on the host. The first time, that is `outside` if it's free, and otherwise any free one. */
export async function forward(paths: LabPaths, keeperPid: string, wanted: Forward): Promise<number> {
  const all = remembered(paths);
  const known = all.find(({ address, port }) => address === wanted.address && port === wanted.port);
  if (known) {
    await resume(paths, keeperPid, known);
    return known.outside;
  }
  const listener = await listen(wanted.outside).catch(() => listen(0));
  const made = { ...wanted, outside: (listener.address() as AddressInfo).port };
  await handOver(paths, keeperPid, made, listener);
  replaceFile(paths.forwards, JSON.stringify([...all, made]));
  return made.outside;
}

/** After the lab has started. Each promise stands for one port. */
export const resumeForwards = (paths: LabPaths, keeperPid: string): Promise<void>[] =>
  remembered(paths).map(known => resume(paths, keeperPid, known));

async function resume(paths: LabPaths, keeperPid: string, known: Forward): Promise<void> {
  if (isRunning(paths, keeperPid, known)) return;
  const listener = await listen(known.outside).catch(cause => {
    const what = `another program uses port ${known.outside}, which the lab forwards to ${known.address}:${known.port}`;
    throw new KfsError('lab-failed', what, {
      next: `stop that program, or delete ${paths.forwards} to get other ports`,
      cause,
    });
  });
  await handOver(paths, keeperPid, known, listener);
}

async function listen(port: number): Promise<Server> {
  const server = createServer().listen(port, LOOPBACK);
  await once(server, 'listening');
  return server;
}

const pidFile = (paths: LabPaths, { outside }: Forward): string => join(paths.run, `${outside}.forward`);

const isRunning = (paths: LabPaths, keeperPid: string, known: Forward): boolean =>
  notedPid(pidFile(paths, known), [keeperPid, known.address]) !== undefined;

/** A socket stays in the network in which it was created, so the forwarder has one foot in each. */
async function handOver(paths: LabPaths, keeperPid: string, to: Forward, listener: Server): Promise<void> {
  const command = [process.execPath, FORWARDER, to.address, String(to.port)];
  const [nsenter, ...words] = insideLabArgv(keeperPid, command);
  const options = {
    stdio: 'ignore',
    ipc: true,
    serialization: 'json',
    detached: true,
    reject: false,
  } as const;
  const child = execa(nsenter!, ['--pid', ...words], options);
  try {
    await child.getOneMessage();
    child.nodeChildProcess.send('listener', listener);
    await child.getOneMessage();
  } catch (cause) {
    throw new KfsError('lab-failed', `port forwarding to ${to.address}:${to.port} in the lab didn't start`, {
      next: 'kfs lab status',
      cause,
    });
  } finally {
    listener.close();
  }
  replaceFile(pidFile(paths, to), String(child.pid));
  child.nodeChildProcess.disconnect();
  child.nodeChildProcess.unref();
}
