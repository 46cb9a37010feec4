/** Why machines haven't joined yet, and when the next try is. In a file, so that every command and the page can tell. */
import { join } from 'node:path';
import { z } from 'zod';
import { readJson, replaceJson } from '../../../base/json-file.ts';
import { withLockSync } from '../../../base/lock.ts';
import type { Obstacle } from '../../../runner/run/series/rounds.ts';

const FIRST_PAUSE_MS = 30_000;
const LONGEST_PAUSE_MS = 10 * 60_000;

const setback = z.object({
  machine: z.string(),
  kind: z.enum(['failed', 'stuck', 'stopped']),
  cell: z.object({ step: z.string(), subject: z.string() }).optional(),
  reason: z.string(),
  /** When the machine first got no further than this step. */
  since: z.iso.datetime(),
  /** 0 after the reader has asked for another try. */
  tries: z.int(),
  /** Absent after a stop, which lasts until the reader ends it. */
  retryAt: z.iso.datetime().optional(),
});
export type Setback = z.infer<typeof setback>;

export class Setbacks {
  readonly #file: string;

  constructor(folder: string) {
    this.#file = join(folder, 'setbacks.json');
  }

  of(machines: string[]): Setback[] {
    return this.#read().filter(({ machine }) => machines.includes(machine));
  }

  /** The machines that needn't wait. A clock that was set back doesn't lengthen a pause. */
  due(machines: string[], now = Date.now()): string[] {
    const waiting = this.of(machines).filter(({ retryAt }) => {
      const left = Date.parse(retryAt ?? '') - now;
      return retryAt === undefined || (left > 0 && left <= LONGEST_PAUSE_MS);
    });
    return machines.filter(name => !waiting.some(({ machine }) => machine === name));
  }

  /** Each failure at the same step doubles the pause. Returns the pause in milliseconds. */
  add(machines: string[], obstacle: Obstacle, now = Date.now()): number {
    const former = this.of(machines).find(
      ({ cell, kind }) => cell?.step === obstacle.cell?.step && kind === obstacle.kind,
    );
    const tries = (former?.tries ?? 0) + 1;
    const pause = Math.min(LONGEST_PAUSE_MS, FIRST_PAUSE_MS * 2 ** (tries - 1));
    const since = former?.since ?? new Date(now).toISOString();
    const retryAt = obstacle.kind === 'stopped' ? undefined : new Date(now + pause).toISOString();
    this.#change(all => [
      ...all.filter(({ machine }) => !machines.includes(machine)),
      ...machines.map(machine => ({ machine, ...obstacle, since, tries, retryAt })),
    ]);
    return pause;
  }

  /** Ends all pauses and stops. */
  retryNow(): void {
    if (this.#read().length === 0) return;
    const retryAt = new Date().toISOString();
    this.#change(all =>
      all.filter(({ kind }) => kind !== 'stopped').map(one => ({ ...one, tries: 0, retryAt })),
    );
  }

  forget(isOver: (setback: Setback) => boolean): void {
    if (this.#read().some(isOver)) this.#change(all => all.filter(one => !isOver(one)));
  }

  #read(): Setback[] {
    return readJson(this.#file, z.array(setback), 'delete the file, which only records failed tries') ?? [];
  }

  #change(change: (all: Setback[]) => Setback[]): void {
    withLockSync(`${this.#file}.lock`, () => replaceJson(this.#file, change(this.#read())));
  }
}

/** Continues a sentence that begins with the machine's name. */
export function setbackInWords({ kind, cell, reason, since, retryAt }: Setback): string {
  if (kind === 'stopped') return `is stopped since ${since}. To continue: kfs install join`;
  const where = cell ? ` at ${cell.step} (${cell.subject})` : '';
  return `is stuck${where} since ${since}: ${reason}${kind === 'failed' ? `. The next try is at ${retryAt}` : ''}`;
}
