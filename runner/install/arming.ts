/**
 * Who may be installed over the network, kept as files: `armed/<mac>.json` while a machine may ask for its config,
 * `handed/<mac>.json` once it has. To hand a config out is to rename the one to the other, which only one of two
 * requests can do, whoever asks and however many servers there are.
 */
import { mkdir, readdir, readFile, rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { Job } from '../../software/os-image/job.ts';
import { replaceJson } from './folder.ts';
import type { OwnAddress } from './own-address.ts';

export interface InstallMachine extends Job {
  mac: string;
  /** From which it asks. */
  address: string;
  /** The plan's address, where it may get another one at first. */
  own?: OwnAddress;
}

export interface Arming extends InstallMachine {
  /** ISO 8601: afterwards the machine is not armed any more. */
  until: string;
  /**
   * Once it is installed, the book's steps are run on it without being asked for, and overwrite its data disks. False: they
   * have been.
   */
  joins?: boolean;
}

export type Claim = { arming: Arming } | { status: 403 | 409; machine?: string; reason: string };

/** Which machine an arming is for, and what it allows to be erased. */
const WHO = ['name', 'mac'] as const;
const WHAT = [...WHO, 'disk', 'erase'] as const;

export class Armings {
  readonly #folder: string;
  readonly #planned: (() => InstallMachine[]) | undefined;

  /** `planned`: the plan's machines at that moment. An arming holds only as long as the plan agrees with it. */
  constructor(folder: string, planned?: () => InstallMachine[]) {
    this.#folder = folder;
    this.#planned = planned;
  }

  /** Good for one request until then. */
  async arm(machine: InstallMachine, until: Date, joins = false): Promise<Arming> {
    const mac = machine.mac.toLowerCase();
    const arming = { ...machine, mac, until: until.toISOString(), ...(joins && { joins }) };
    await mkdir(join(this.#folder, 'handed'), { recursive: true, mode: 0o700 });
    await rm(this.#file('handed', mac), { force: true });
    await replaceJson(this.#file('armed', mac), arming);
    return arming;
  }

  disarm({ mac }: InstallMachine): Promise<void> {
    return rm(this.#file('armed', mac), { force: true });
  }

  /** What stands about a machine; of an arming that has ended nothing does. */
  async of({ mac }: InstallMachine): Promise<{ armed?: Arming; handed?: Arming }> {
    const [armed, handed] = await Promise.all([this.#read('armed', mac), this.#read('handed', mac)]);
    return { ...(armed && this.#holds(armed) && { armed }), ...(handed && { handed }) };
  }

  /** MAC addresses of the machines that are armed now, sorted. */
  async expected(): Promise<string[]> {
    const all = await this.#all('armed');
    return all.flatMap(arming => (this.#holds(arming) ? [arming.mac] : [])).sort();
  }

  /** Names of the machines that are armed now, and on which the book's steps are to be run afterwards. */
  async announced(): Promise<string[]> {
    const all = await this.#all('armed');
    return all.flatMap(arming => (arming.joins && this.#holds(arming) ? [arming.name] : [])).sort();
  }

  /** Names of the machines that have received their config, and on which the book's steps are to be run now. */
  async joining(): Promise<string[]> {
    const all = await this.#all('handed');
    return all.flatMap(arming => (arming.joins && this.#isPlanned(arming, WHO) ? [arming.name] : [])).sort();
  }

  /** Nothing is left to do on the machine without being asked. */
  async joined(name: string): Promise<void> {
    for (const arming of await this.#all('handed')) {
      if (arming.name !== name) continue;
      await replaceJson(this.#file('handed', arming.mac), { ...arming, joins: false });
    }
  }

  /** Whether a machine with these cards, asking from this address, may have its config. Changes nothing yet. */
  async claim(macs: string[], from: string): Promise<Claim> {
    for (const mac of macs) {
      const armed = await this.#read('armed', mac);
      if (armed) return judge(armed, from, this.#isPlanned(armed, WHAT));
      const handed = await this.#read('handed', mac);
      if (handed) {
        const reason = `${handed.name} has already received its config. To install it again: kfs install arm ${handed.name}`;
        return { status: 409, machine: handed.name, reason };
      }
    }
    const cards = macs.length > 0 ? `the card ${macs.join(' or ')}` : 'no network card';
    return { status: 403, reason: `no machine with ${cards} is armed` };
  }

  //#region take
  /** False when another request was faster. */
  async take({ mac }: Arming): Promise<boolean> {
    try {
      await rename(this.#file('armed', mac), this.#file('handed', mac));
      return true;
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === 'ENOENT') return false;
      throw error;
    }
  }
  //#endregion

  /** After a `take` of which nothing came; unless the machine was armed anew meanwhile. */
  async giveBack({ mac }: Arming): Promise<void> {
    await rename(this.#file('handed', mac), this.#file('armed', mac)).catch(
      (error: NodeJS.ErrnoException) => {
        if (error.code !== 'ENOENT') throw error;
      },
    );
  }

  #holds(arming: Arming): boolean {
    return !hasEnded(arming) && this.#isPlanned(arming, WHAT);
  }

  #isPlanned(arming: Arming, fields: readonly (keyof InstallMachine)[]): boolean {
    return this.#planned?.().some(machine => fields.every(field => machine[field] === arming[field])) ?? true;
  }

  async #all(kind: 'armed' | 'handed'): Promise<Arming[]> {
    const files = await readdir(join(this.#folder, kind)).catch(() => []);
    const macs = files
      .filter(file => file.endsWith('.json'))
      .map(file => file.slice(0, -5).replaceAll('-', ':'));
    const all = await Promise.all(macs.map(mac => this.#read(kind, mac)));
    return all.filter(arming => arming !== undefined);
  }

  #file(kind: 'armed' | 'handed', mac: string): string {
    return join(this.#folder, kind, `${mac.toLowerCase().replaceAll(':', '-')}.json`);
  }

  async #read(kind: 'armed' | 'handed', mac: string): Promise<Arming | undefined> {
    const text = await readFile(this.#file(kind, mac), 'utf8').catch(() => undefined);
    return text === undefined ? undefined : (JSON.parse(text) as Arming);
  }
}

const hasEnded = ({ until }: Arming): boolean => Date.parse(until) < Date.now();

/**
 * The router gives each machine its own address: who asks from another is not it, or could not be reached later, unless
 * the config contains the address.
 */
function judge(arming: Arming, from: string, isPlanned: boolean): Claim {
  const { name, address, own, until } = arming;
  const refused = (reason: string): Claim => ({ status: 403, machine: name, reason });
  if (hasEnded(arming))
    return refused(`${name} was armed only until ${until}. Arm it again: kfs install arm ${name}`);
  if (!isPlanned)
    return refused(`the plan has changed since ${name} was armed. Arm it again: kfs install arm ${name}`);
  if (from !== address && !own)
    return refused(`${name} must have the address ${address}, not ${from}. Correct the static lease.`);
  return { arming };
}
