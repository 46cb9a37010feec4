/**
 * How many unknown machines may still join, until when, and which have: one file, `welcome.json`. Those that have joined
 * stay listed until they are armed, also after the welcome has ended. Whoever changes the file holds its lock.
 */
import { mkdir, readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import { readJson, replaceJson } from '../../../base/json-file.ts';
import { withLock } from '../../../base/lock.ts';
import type { FoundDisk } from '../../plan/choose-disks.ts';
import type { MachineReport } from '../../plan/report.ts';

const welcomeSchema = z.object({
  /** How many more. */
  left: z.number(),
  /** Afterwards nobody is welcome any more. */
  until: z.iso.datetime(),
  /** Those that have joined and have no config yet: MAC address to the moment. */
  joining: z.record(z.string(), z.iso.datetime()),
  /** MAC addresses of PCs that can't join. They get no installer for the rest of this welcome. */
  turnedAway: z.array(z.string()).optional(),
});
export type Welcome = z.infer<typeof welcomeSchema>;

const NOBODY: Welcome = { left: 0, until: new Date(0).toISOString(), joining: {} };

/** A machine that comes back later than this may have data on the disks that were empty. The reader has to arm it. */
const GRACE_MS = 24 * 3_600_000;

/** Anybody can make up MAC addresses, and each is a line in dnsmasq's configuration. */
const MOST_TURNED_AWAY = 256;

export class Welcomes {
  readonly #file: string;
  readonly #lock: string;
  readonly #reports: string;

  constructor(folder: string) {
    this.#file = join(folder, 'welcome.json');
    this.#lock = join(folder, 'welcome.lock');
    this.#reports = join(folder, 'reports');
  }

  async begin(count: number, until: Date): Promise<Welcome> {
    if (count > 0) await rm(this.#reports, { recursive: true, force: true });
    return this.#change(({ joining }) => ({ left: count, until: until.toISOString(), joining }));
  }

  async now(): Promise<Welcome> {
    const welcome =
      readJson(this.#file, welcomeSchema, 'delete the file, and run kfs install welcome again') ?? NOBODY;
    if (Date.now() <= Date.parse(welcome.until)) return welcome;
    const recent = Object.entries(welcome.joining).filter(
      ([, since]) => Date.now() < Date.parse(since) + GRACE_MS,
    );
    return { ...NOBODY, joining: Object.fromEntries(recent) };
  }

  /** Takes a place for the machine and calls `enroll`, which adds it to the plan. Undefined if no place is left. */
  join<T>(mac: string, enroll?: () => T | Promise<T>): Promise<T | undefined> {
    return withLock(this.#lock, async () => {
      const before = await this.now();
      if (before.left <= 0) return undefined;
      // The list comes first: after a crash, a machine that is only in the plan would never be armed.
      const joining = { ...before.joining, [mac]: new Date().toISOString() };
      replaceJson(this.#file, { ...before, left: before.left - 1, joining });
      try {
        return await enroll?.();
      } catch (error) {
        replaceJson(this.#file, before);
        throw error;
      }
    });
  }

  async turnAway(mac: string): Promise<void> {
    await this.#change(({ turnedAway = [], ...welcome }) => ({
      ...welcome,
      turnedAway: [...turnedAway, mac].slice(-MOST_TURNED_AWAY),
    }));
  }

  /** What a PC that was turned away has said of itself, until the next welcome. Returns the file, if there was room. */
  async keepReport(mac: string, disks: FoundDisk[]): Promise<string | undefined> {
    await mkdir(this.#reports, { recursive: true, mode: 0o700 });
    if ((await readdir(this.#reports)).length >= MOST_TURNED_AWAY) return undefined;
    const file = join(this.#reports, `${mac.replaceAll(':', '-')}.json`);
    replaceJson(file, { format: 1, cards: [{ mac, link: true }], disks } satisfies MachineReport);
    return file;
  }

  async leave(mac: string): Promise<void> {
    await this.#change(({ joining: { [mac]: _gone, ...joining }, ...welcome }) => ({ ...welcome, joining }));
  }

  #change(change: (welcome: Welcome) => Welcome): Promise<Welcome> {
    return withLock(this.#lock, async () => {
      const welcome = change(await this.now());
      replaceJson(this.#file, welcome);
      return welcome;
    });
  }
}
