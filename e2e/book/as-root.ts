/** Machines of the plan, over the pinned ssh. */

import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import type { Lab } from '../../lab/lab.ts';
import { until } from './trial.ts';

const run = promisify(execFile);
const MOST_BYTES = 512 * 2 ** 20;
const START_LIMIT_MS = 5 * 60_000;

/** Switches a machine on, unless it is on, as a person would who finds it dark, and waits until it lets him in. */
export async function powerOn(lab: Lab, sshConfig: string, machine: string): Promise<void> {
  const end = Date.now() + START_LIMIT_MS;
  await lab.power(machine, 'on');
  await lab.waitForSsh(machine, START_LIMIT_MS);
  // sshd answers first; users are let in when the file systems of the network are there. Who asks faster than each
  // 5 s is held off by sshd (PerSourcePenalties).
  await until(() => asRoot(sshConfig, machine, 'true'), undefined, {
    timeout: end - Date.now(),
    pause: 5500,
  });
}

/** Runs a script as root; rejects when it fails. */
export async function asRoot(sshConfig: string, machine: string, script: string): Promise<string> {
  const argv = ['-F', sshConfig, '-o', 'BatchMode=yes', machine, 'sudo', 'bash', '-s'];
  const done = run('ssh', argv, { maxBuffer: MOST_BYTES });
  done.child.stdin?.end(script);
  return (await done).stdout;
}
