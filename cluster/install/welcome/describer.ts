/**
 * Answers a machine that has described itself. If unknown machines are welcome, it gets a name, an address, and disks in
 * the plan, and waits until its config is made; then it is armed like any other. A PC that can't join is sent back to
 * its own disk. All others are sent on to the installer, which asks whether they are armed.
 */
import { readFile, stat } from 'node:fs/promises';
import { type Chosen, diskWarnings, type FoundDisk } from '../../plan/choose-disks.ts';
import type { Armings, InstallMachine } from '../arming.ts';
import type { OwnAddress } from '../own-address.ts';
import { chooseUnattended, parseDisks } from './disks.ts';
import type { Welcomes } from './welcome.ts';

export interface Answer {
  /** 200: go on and ask for your config; 202: wait and ask again; 409: you can't join, so reboot. */
  status: 200 | 202 | 409;
  text: string;
}

/** What only the wiring around can do. */
export interface Enrollment {
  /** Machines of the plan, as it is now. */
  machines(): InstallMachine[];
  /** Writes a machine into the plan, with the next name and address. */
  enroll(machine: Chosen & { mac: string }): InstallMachine;
  /** Makes the machine's config; rejects when it can't, and then somebody else may. */
  prepare(name: string): Promise<void>;
  /** Whether its config was made for other hardware. */
  isOutdated(machine: InstallMachine): boolean | Promise<boolean>;
  /** For a machine for which the router has another address. */
  ownAddress(machine: InstallMachine): OwnAddress;
}

export interface DescriberOptions {
  armings: Armings;
  welcomes: Welcomes;
  /** Folder of `<machine>.ign`. */
  configs: string;
  enrollment: Enrollment;
  tell(line: string): void;
}

const ARMED_MS = 3_600_000;
const GO_ON: Answer = { status: 200, text: 'ask for your config\n' };

/** One after the other: two machines that ask at once get two names. */
export function describer(options: DescriberOptions): (text: string, from: string) => Promise<Answer> {
  const configs = new Configs(options);
  let queue: Promise<unknown> = Promise.resolve();
  return (text, from) => {
    const answer = queue.then(() => judge(text, from, options, configs));
    queue = answer.catch(() => {});
    return answer;
  };
}

async function judge(
  text: string,
  from: string,
  options: DescriberOptions,
  configs: Configs,
): Promise<Answer> {
  const macs = [...text.matchAll(/^card ((?:[0-9a-f]{2}:){5}[0-9a-f]{2})$/gm)].map(match => match[1]!);
  const mac = (await cardAt(from)) ?? macs[0];
  if (!mac || !macs.includes(mac)) return GO_ON;
  const { until, joining, turnedAway = [] } = await options.welcomes.now();
  const machine = options.enrollment.machines().find(each => macs.includes(each.mac));
  // A PC that comes back has got the installer from somebody else, and would reboot for ever.
  const isWelcome = Date.now() <= Date.parse(until) && !turnedAway.includes(mac);
  if (!machine) return isWelcome ? join(mac, parseDisks(text), options) : GO_ON;
  const since = joining[machine.mac];
  if (!since) return GO_ON;
  if (!(await configs.has(machine.name, since))) return waiting(machine);
  await arm(machine, from, options);
  return GO_ON;
}

const waiting = ({ name }: InstallMachine): Answer => ({
  status: 202,
  text: `this machine is ${name} now, and waits for its config\n`,
});

async function join(mac: string, disks: FoundDisk[], options: DescriberOptions): Promise<Answer> {
  const { enrollment, welcomes, tell } = options;
  const chosen = chooseUnattended(disks);
  if (typeof chosen === 'string') {
    await welcomes.turnAway(mac);
    tell(`a new machine (${mac}) can't join, and goes on to its own disk: ${chosen}`);
    const report = disks.some(({ empty }) => !empty) && (await welcomes.keepReport(mac, disks));
    if (report)
      tell(
        `if you need nothing on a disk, confirm its serial number, and arm the machine: kfs plan add report=${report},erase=NUMBER`,
      );
    return { status: 409, text: `this machine can't join: ${chosen}\n` };
  }
  const machine = await welcomes.join(mac, () => enrollment.enroll({ ...chosen, mac }));
  if (!machine) return GO_ON;
  const { name, address } = machine;
  const data = chosen.data.join(' ') || 'none';
  tell(`a new machine (${mac}) is ${name} now, ${address}; system disk: ${chosen.disk}; data disks: ${data}`);
  for (const note of [...chosen.notes, ...diskWarnings(disks, chosen)]) tell(`${name}: ${note}`);
  return waiting(machine);
}

/** For the address that it has at the moment; the plan's comes with its config. */
async function arm(machine: InstallMachine, from: string, options: DescriberOptions): Promise<void> {
  const own = from === machine.address ? {} : { own: options.enrollment.ownAddress(machine) };
  // Its disks were empty, so nobody has to allow the book's steps to use them.
  await options.armings.arm({ ...machine, address: from, ...own }, new Date(Date.now() + ARMED_MS), true);
  await options.welcomes.leave(machine.mac);
}

const AGAIN_MS = 30_000;

/** The configs of those that have joined, each made by one attempt at a time. */
class Configs {
  readonly #options: DescriberOptions;
  readonly #begun = new Map<string, number>();
  readonly #made = new Set<string>();

  constructor(options: DescriberOptions) {
    this.#options = options;
  }

  async has(name: string, since: string): Promise<boolean> {
    // Somebody else may make it, as the runner of the page does.
    // Another machine may have had the name, and its config has that machine's key and disks.
    const arrival = `${name} ${since}`;
    if (this.#made.has(arrival) || (await hasConfig(this.#options.configs, name, since))) return true;
    if (Date.now() - (this.#begun.get(arrival) ?? 0) > AGAIN_MS) this.#make(name, arrival);
    return false;
  }

  #make(name: string, arrival: string): void {
    const { enrollment, tell } = this.#options;
    this.#begun.set(arrival, Number.POSITIVE_INFINITY);
    enrollment.prepare(name).then(
      () => void this.#made.add(arrival),
      (error: Error) => {
        tell(`the config of ${name} isn't made yet: ${error.message}`);
        this.#begun.set(arrival, Date.now());
      },
    );
  }
}

/** Whether a machine that joined at a moment has its config. One that is gone may have left one under the same name. */
export async function hasConfig(configs: string, name: string, since: string): Promise<boolean> {
  const found = await stat(`${configs}/${name}.ign`).catch(() => undefined);
  return found !== undefined && found.ctimeMs > Date.parse(since);
}

/** The card behind an address, as this computer has just seen it on the wire. */
async function cardAt(address: string): Promise<string | undefined> {
  const table = await readFile('/proc/net/arp', 'utf8').catch(() => '');
  const row = table.split('\n').find(line => line.startsWith(`${address} `));
  return row?.split(/\s+/)[3];
}
