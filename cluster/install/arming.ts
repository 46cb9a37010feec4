/**
 * Who may be installed over the network, kept as files: `armed/<mac>.json` while a machine may ask for its config,
 * `handed/<mac>.json` once it has. To hand a config out is to rename the one to the other, which only one of two
 * requests can do, whoever asks and however many servers there are. Whoever changes a file holds the lock.
 */
import { mkdir, readdir, rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import { readJson, replaceJson } from '../../base/json-file.ts';
import { withLock } from '../../base/lock.ts';
import { flush } from '../../base/replace-file.ts';
import type { Job } from '../../software/os-image/job.ts';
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

const armingSchema = z.object({
  name: z.string(),
  disk: z.string(),
  erase: z.boolean().optional(),
  time: z.array(z.string()).optional(),
  mac: z.string(),
  address: z.string(),
  own: z.object({ address: z.string(), router: z.string(), dns: z.array(z.string()) }).optional(),
  until: z.iso.datetime(),
  joins: z.boolean().optional(),
});

type Kind = 'armed' | 'handed';

export type Claim = { arming: Arming } | { status: 403 | 409; machine?: string; reason: string };

type Agreement = (planned: InstallMachine, arming: Arming) => boolean;

const sameMachine: Agreement = (planned, arming) =>
  planned.name === arming.name && planned.mac === arming.mac;

/** What the reader has allowed to be erased, and what the machine's config was made for. */
const sameInstallation: Agreement = (planned, arming) =>
  sameMachine(planned, arming) &&
  planned.disk === arming.disk &&
  planned.erase === arming.erase &&
  planned.address === (arming.own?.address.split('/')[0] ?? arming.address);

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
    await this.#locked(async () => {
      await rm(this.#file('handed', mac), { force: true });
      replaceJson(this.#file('armed', mac), arming);
    });
    return arming;
  }

  /** Also for a network card that the machine had earlier: that arming would hold again if the plan changed back. */
  disarm({ name, mac }: InstallMachine): Promise<void> {
    return this.#locked(async () => {
      await rm(this.#file('armed', mac), { force: true });
      for (const arming of await this.#all('armed'))
        if (arming.name === name) await rm(this.#file('armed', arming.mac));
    });
  }

  /** What stands about a machine; of an arming that has ended nothing does. */
  async of({ mac }: InstallMachine): Promise<{ armed?: Arming; handed?: Arming }> {
    const [armed, handed] = [this.#read('armed', mac), this.#read('handed', mac)];
    return { ...(armed && this.#holds(armed) && { armed }), ...(handed && { handed }) };
  }

  /** MAC addresses of the machines that are armed now, sorted. */
  expected(): Promise<string[]> {
    return this.#list('armed', 'mac', arming => this.#holds(arming));
  }

  /** Names of the machines that are armed now, and on which the book's steps are to be run afterwards. */
  announced(): Promise<string[]> {
    return this.#list('armed', 'name', arming => arming.joins && this.#holds(arming));
  }

  /** Names of the machines that have received their config, and on which the book's steps are to be run now. */
  joining(): Promise<string[]> {
    return this.#list('handed', 'name', arming => arming.joins && this.#isPlanned(arming, sameMachine));
  }

  /** Nothing is left to do on the machine without being asked. */
  joined(name: string): Promise<void> {
    return this.#locked(async () => {
      for (const arming of await this.#all('handed'))
        if (arming.name === name) replaceJson(this.#file('handed', arming.mac), { ...arming, joins: false });
    });
  }

  /** Whether a machine with these cards, asking from this address, may have its config. Changes nothing yet. */
  async claim(macs: string[], from: string): Promise<Claim> {
    for (const mac of macs) {
      const armed = this.#read('armed', mac);
      if (armed) return judge(armed, from, this.#isPlanned(armed, sameInstallation));
      const handed = this.#read('handed', mac);
      if (handed) {
        const reason = `${handed.name} has already received its config. To install it again: kfs install arm ${handed.name}`;
        return { status: 409, machine: handed.name, reason };
      }
    }
    const cards = macs.length > 0 ? `the card ${macs.join(' or ')}` : 'no network card';
    return { status: 403, reason: `no machine with ${cards} is armed` };
  }

  /** False when another request was faster, or the machine was disarmed or armed anew meanwhile. */
  take(arming: Arming): Promise<boolean> {
    return this.#move(arming, 'armed', 'handed');
  }

  /** After a `take` of which nothing came; unless the machine was armed anew meanwhile. */
  async giveBack(arming: Arming): Promise<void> {
    await this.#move(arming, 'handed', 'armed');
  }

  #move({ mac, until }: Arming, from: Kind, to: Kind): Promise<boolean> {
    return this.#locked(async () => {
      if (this.#read(from, mac)?.until !== until) return false;
      await rename(this.#file(from, mac), this.#file(to, mac));
      return true;
    });
  }

  /** Flushes the change, because an arming that came back after a power failure would erase the machine again. */
  #locked<T>(change: () => Promise<T>): Promise<T> {
    return withLock(join(this.#folder, 'armings.lock'), async () => {
      const folders = ['armed', 'handed'].map(kind => join(this.#folder, kind));
      for (const folder of folders) await mkdir(folder, { recursive: true, mode: 0o700 });
      const result = await change();
      for (const folder of folders) flush(folder);
      return result;
    });
  }

  #holds(arming: Arming): boolean {
    return !hasEnded(arming) && this.#isPlanned(arming, sameInstallation);
  }

  #isPlanned(arming: Arming, agrees: Agreement): boolean {
    return this.#planned?.().some(machine => agrees(machine, arming)) ?? true;
  }

  async #list(kind: Kind, field: 'mac' | 'name', counts: (arming: Arming) => unknown): Promise<string[]> {
    return (await this.#all(kind)).flatMap(arming => (counts(arming) ? arming[field] : [])).sort();
  }

  async #all(kind: Kind): Promise<Arming[]> {
    const files = await readdir(join(this.#folder, kind)).catch(() => []);
    const macs = files
      .filter(file => file.endsWith('.json'))
      .map(file => file.slice(0, -5).replaceAll('-', ':'));
    return macs.flatMap(mac => this.#read(kind, mac) ?? []);
  }

  #file(kind: Kind, mac: string): string {
    return join(this.#folder, kind, `${mac.toLowerCase().replaceAll(':', '-')}.json`);
  }

  #read(kind: Kind, mac: string): Arming | undefined {
    return readJson(
      this.#file(kind, mac),
      armingSchema,
      'delete the file; to install that machine, arm it again',
    );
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
