/** The power driver of the lab: does at the machine's button, and with the stick, what a step asks of a person. */
import { stat } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { KfsError } from '../../base/errors.ts';
import { Lab } from '../../lab/lab.ts';
import { machinePaths } from '../../lab/paths.ts';
import { type HandsAction, handsAction, secondsAway } from '../../runner/run/attempt/hands-action.ts';
import type { PowerDriver } from '../../runner/run/power.ts';
import type { StatePaths } from '../../runner/state.ts';
import { hasInstalled } from '../../software/os-image/stick.ts';
import type { PlannedMachine } from '../plan/plan.ts';

/** Where the book's steps make the stick. */
export const stickFile = (paths: StatePaths): string => join(paths.root, 'os', 'stick.img');

const INSTALL_LIMIT_MS = 15 * 60_000;
/** The first start of an emulated PC takes almost five minutes without KVM. */
const ANSWER_LIMIT_MS = 10 * 60_000;
/** How long a machine is cut off or frozen if the step doesn't say. */
const AWAY_S = 60;
/** Switches don't bring up all their ports at once. */
const LAST_PORT_MS = 30_000;

/** For `createRunner({ power })`: a driver for the machines whose plan says `power: lab`. */
export function labPower(paths: StatePaths): (machine: PlannedMachine) => PowerDriver | null {
  const lab = new Lab(paths.lab);
  let stick: Promise<unknown> = Promise.resolve();
  /** There is one stick: installations wait for each other. */
  const withStick = (work: () => Promise<void>): Promise<void> => {
    const mine = stick.then(work);
    stick = mine.catch(() => {});
    return mine;
  };
  const driver: PowerDriver = {
    name: 'lab',
    perform: async (step, machine) => {
      const action = handsAction(step.text);
      if (!action) {
        throw new KfsError('refused', `the lab can't do the step \`${step.id}\``, {
          next: 'begin its first line with an action such as "# cut:"',
        });
      }
      const affected = await affectedBy(action, machine, lab);
      if (action === 'install') await withStick(() => install(lab, machine, stickFile(paths)));
      else await act(lab, affected, action, secondsAway(step.text));
      if (action !== 'power-off') for (const name of affected) await lab.waitForSsh(name, ANSWER_LIMIT_MS);
    },
    // A disk is a sparse file: what was never written has no blocks.
    isBlank: async machine => (await stat(machinePaths(lab.paths, machine).disk(0))).blocks === 0,
  };
  return machine => (machine.power === 'lab' ? driver : null);
}

/** As a person does: off, stick in, on; wait until it switches itself off; stick out, on. */
async function install(lab: Lab, machine: string, stick: string): Promise<void> {
  await lab.power(machine, 'cut');
  await lab.stick(machine, stick);
  try {
    await lab.power(machine, 'on');
    await lab.waitForOff(machine, INSTALL_LIMIT_MS);
  } finally {
    await lab.stick(machine);
  }
  await assertInstalled(lab, machine, stick);
  await lab.power(machine, 'on');
}

/** An installer that has failed switches the machine off too. */
async function assertInstalled(lab: Lab, machine: string, stick: string): Promise<void> {
  const { mac } = (await lab.spec()).plan.machines.find(({ name }) => name === machine)!;
  if (await hasInstalled(stick, mac)) return;
  throw new KfsError('lab-failed', `the installer on ${machine} didn't finish`, {
    next: `read its last lines in ${machinePaths(lab.paths, machine).log}`,
  });
}

/** A machine that is off, such as one that waits for its installation, stays as it is. */
async function affectedBy(action: HandsAction, machine: string, lab: Lab): Promise<string[]> {
  if (action !== 'switch' && action !== 'blackout' && action !== 'cut-others') return [machine];
  const status = await lab.status();
  if (!status.up) return [machine];
  const running = status.machines.filter(({ power }) => power === 'on').map(({ name }) => name);
  return action === 'cut-others' ? running.filter(name => name !== machine) : running;
}

/** What was taken from the machines is given back too, else nothing could be checked. */
async function act(
  lab: Lab,
  machines: string[],
  action: Exclude<HandsAction, 'install'>,
  seconds: number | undefined,
): Promise<void> {
  const each = async (work: (machine: string) => Promise<void>, names = machines) =>
    void (await Promise.all(names.map(work)));
  const wait = () => sleep((seconds ?? AWAY_S) * 1000);
  if (action === 'power-off') return each(name => lab.power(name, 'off'));
  if (action === 'unplug' || action === 'flap' || action === 'switch') {
    await each(name => lab.cable(name, false));
    await wait();
    await each(name => lab.cable(name, true), machines.slice(0, -1));
    if (machines.length > 1) await sleep(LAST_PORT_MS);
    return each(name => lab.cable(name, true), machines.slice(-1));
  }
  if (action === 'freeze') {
    await each(name => lab.power(name, 'freeze'));
    await wait();
    return each(name => lab.power(name, 'thaw'));
  }
  if (action !== 'power-on') await each(name => lab.power(name, 'cut'));
  // A short wait only drains a real power supply. A long one gives the others time to take over.
  if ((seconds ?? 0) >= AWAY_S) await wait();
  await each(name => lab.power(name, 'on'));
}
