/**
 * A process of its own with the runner and its server, as `kfs start` has them, over a book of a few steps and no
 * pages. Arguments: state directory, ssh_config and name there of the machine that the plan calls n1. Prints its address; ends when stdin does.
 */

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { CLUSTER_RULES } from '../../../cluster/plan/for-runner.ts';
import { testPlan } from '../../../cluster/testing/plan.ts';
import type { SshTarget } from '../../../runner/machine/machine.ts';
import { sshMachine } from '../../../runner/machine/ssh.ts';
import { createRunner } from '../../../runner/run/engine.ts';
import { testBook } from '../../../runner/run/testing/book.ts';
import { startServer } from '../../../runner/server/server.ts';
import { serveSite } from '../../../runner/server/static.ts';
import { type StatePaths, statePaths } from '../../../runner/state.ts';

/** Bytes that the step `flood` writes. */
export const FLOOD = 100 * 2 ** 20;

/** Writes so many bytes, all alike and without a line's end, which a PTY would change. */
export const floodCommand = (bytes: number): string => `head -c ${bytes} /dev/zero | tr '\\0' x`;

export const RIG_BOOK = testBook({
  a: {
    'show:true': { on: 'etcd', text: 'true\n' },
    'show:flood': { on: 'etcd', text: `${floodCommand(FLOOD)}\n`, timeoutMs: 600_000 },
  },
});
const RIG_PLAN = testPlan(['etcd']);

/** A runner for `RIG_BOOK`, whose machine n1 is this target. */
export function rigRunner(paths: StatePaths, target: SshTarget) {
  const machines = (name: string) => (name === 'n1' ? sshMachine(target) : null);
  return createRunner({ rules: CLUSTER_RULES, manifest: RIG_BOOK, plan: RIG_PLAN, paths, machines });
}

if (import.meta.main) {
  const [dir, configFile, name] = process.argv.slice(2) as [string, string, string];
  const site = join(dir, 'site');
  mkdirSync(join(site, '_astro'), { recursive: true });
  writeFileSync(join(site, 'index.html'), '<!doctype html><title>Book</title>');
  const paths = statePaths(join(dir, 'state'));
  const runner = await rigRunner(paths, { name, configFile });
  const server = await startServer({ runner, paths, pages: serveSite(site), port: 0 });
  process.stdout.write(`${server.url}\n`);
  process.stdin.resume().once('end', async () => {
    await server.close();
    await runner.close();
    process.exit();
  });
}
