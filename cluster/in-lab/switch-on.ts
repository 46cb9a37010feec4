/** Switches a lab machine on. An armed one keeps asking the network, because `kfs install serve` may still be starting. */
import { setTimeout as sleep } from 'node:timers/promises';
import { KfsError } from '../../base/errors.ts';
import { Lab } from '../../lab/lab.ts';
import { isBlank } from '../../lab/machine/boot.ts';
import { machinePaths } from '../../lab/paths.ts';
import type { StatePaths } from '../../runner/state.ts';
import { Armings } from '../install/arming.ts';

const PATIENCE_MS = 120_000;
const PAUSE_MS = 3000;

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
