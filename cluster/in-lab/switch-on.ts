/** Switches the lab's machines on. */
import { setTimeout as sleep } from 'node:timers/promises';
import { aborted } from 'node:util';
import { KfsError } from '../../base/errors.ts';
import { Lab, type Report } from '../../lab/lab.ts';
import { isBlank } from '../../lab/machine/boot.ts';
import { machinePaths } from '../../lab/paths.ts';
import type { StatePaths } from '../../runner/state.ts';
import { Armings } from '../install/arming.ts';

const PATIENCE_MS = 120_000;
const PAUSE_MS = 3000;
const BOOT_MS = 300_000;

/**
 * Starts a cluster that is off, and waits for ssh. While any machine is on, the others stay off, because a drill or a
 * replacement may want that.
 */
export async function switchOnInstalled(lab: Lab, report: Report, signal?: AbortSignal): Promise<void> {
  const status = await lab.status();
  if (!status.up || status.machines.some(({ power }) => power !== 'off')) return;
  const names: string[] = [];
  // A machine would boot the installer on its stick.
  for (const { name, stick } of status.machines)
    if (!stick && !(await isBlank(machinePaths(lab.paths, name).disk(0)))) names.push(name);
  const booted = boot(lab, names, report);
  await Promise.race([booted, ...(signal ? [aborted(signal, booted)] : [])]);
}

/** Switches these machines on, and waits until all of them answer. */
export async function boot(lab: Lab, names: string[], report: Report): Promise<void> {
  const total = names.length;
  let done = 0;
  if (total > 0) report({ phase: 'machines', done, total, text: `switching on ${names.join(', ')}` });
  await Promise.all(
    names.map(async name => {
      await lab.power(name, 'on');
      await lab.waitForSsh(name, BOOT_MS);
      report({ phase: 'machines', done: ++done, total, text: `${name} is up` });
    }),
  );
}

/** An armed machine keeps asking the network, because `kfs install serve` may still be starting. */
export async function switchOn(paths: StatePaths, name: string, tell: (line: string) => void): Promise<void> {
  const lab = new Lab(paths.lab);
  for (const deadline = performance.now() + PATIENCE_MS; ; await sleep(PAUSE_MS)) {
    try {
      return await lab.power(name, 'on');
    } catch (error) {
      const mayPass =
        error instanceof KfsError && error.code === 'lab-failed' && performance.now() < deadline;
      if (!mayPass || !(await awaitsInstaller(lab, paths, name))) throw error;
      tell(`${name} is armed, and waits for an answer from kfs install serve --boot`);
    }
  }
}

async function awaitsInstaller(lab: Lab, paths: StatePaths, name: string): Promise<boolean> {
  const status = await lab.status();
  if (!status.up || status.machines.some(machine => machine.name === name && machine.stick)) return false;
  const mac = (await lab.spec()).plan.machines.find(machine => machine.name === name)?.mac ?? '';
  return (
    (await new Armings(paths.install).expected()).includes(mac) &&
    isBlank(machinePaths(lab.paths, name).disk(0))
  );
}
