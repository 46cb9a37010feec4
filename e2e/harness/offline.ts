/** The addresses of example plans are real ones on some networks, so no test may send a packet to them. */
import { mkdtempDisposableSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { CHECKOUT } from '../../runner/state.ts';
import { runCommand } from './suite.ts';

export const OFFLINE = join(import.meta.dirname, 'offline.sh');

/**
 * As root, runs a command in a network namespace without a way out, and names each address that it tried to reach.
 * Other users run it as it is: a user namespace would change the owners of files, which ssh and the tests look at.
 */
export async function runOffline(
  command: string,
  args: string[],
  signal: AbortSignal,
  environment: Record<string, string>,
): Promise<{ status: number; strays: string[] }> {
  // Hundreds of processes load the sources that `kfs` has compiled already.
  environment = { ...environment, NODE_COMPILE_CACHE: join(CHECKOUT, 'node_modules/.cache/kfs-compiled') };
  using folder = mkdtempDisposableSync(join(tmpdir(), 'kfs-offline-'));
  const report = join(folder.path, 'strays');
  const offline = ['--net', 'sh', OFFLINE, report];
  if ((await execa('unshare', [...offline, 'true'], { reject: false })).failed) {
    console.log("These tests use the host's network, because a namespace for them needs root and nft.");
    return { status: await runCommand(command, args, signal, environment), strays: [] };
  }
  const status = await runCommand('unshare', [...offline, command, ...args], signal, environment);
  return { status, strays: straysIn(report) };
}

export const straysIn = (report: string): string[] =>
  [...readFileSync(report, 'utf8').matchAll(/([\d.]+) \. (\d+)/g)].map(
    ([, address, port]) =>
      `a test tried to reach ${address}:${port}. Give its plan an ssh.config with "ProxyCommand false"`,
  );
