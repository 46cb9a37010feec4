/**
 * How many unknown machines may still join, until when, and which have: one file, `welcome.json`. Those that have joined
 * stay listed until they have received their config, so that one of them may start again meanwhile.
 */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { replaceJson } from '../folder.ts';

export interface Welcome {
  /** How many more. */
  left: number;
  /** ISO 8601: afterwards nobody is welcome any more. */
  until: string;
  /** Those that have joined and have no config yet: MAC address to the moment, ISO 8601. */
  joining: Record<string, string>;
}

const NOBODY: Welcome = { left: 0, until: new Date(0).toISOString(), joining: {} };

export class Welcomes {
  readonly #folder: string;

  constructor(folder: string) {
    this.#folder = folder;
  }

  async begin(count: number, until: Date): Promise<Welcome> {
    const { joining } = await this.now();
    return this.#write({ left: count, until: until.toISOString(), joining });
  }

  /** Nobody, once the time is over. */
  async now(): Promise<Welcome> {
    const text = await readFile(this.#file(), 'utf8').catch(() => undefined);
    const welcome = text === undefined ? NOBODY : (JSON.parse(text) as Welcome);
    return Date.parse(welcome.until) < Date.now() ? NOBODY : welcome;
  }

  async join(mac: string): Promise<void> {
    const { left, until, joining } = await this.now();
    await this.#write({ left: left - 1, until, joining: { ...joining, [mac]: new Date().toISOString() } });
  }

  async leave(mac: string): Promise<void> {
    const { joining, ...welcome } = await this.now();
    const { [mac]: _left, ...others } = joining;
    await this.#write({ ...welcome, joining: others });
  }

  async #write(welcome: Welcome): Promise<Welcome> {
    await replaceJson(this.#file(), welcome);
    return welcome;
  }

  #file(): string {
    return join(this.#folder, 'welcome.json');
  }
}
