/** Collects moments for the page Cluster to play. Each is stored as its difference to the one before. */
import { isDeepStrictEqual } from 'node:util';
import type { Frame, Health, Recording } from './model.ts';

export class Recorder {
  readonly #recording: Recording;
  #before: Health;

  constructor(first: Health) {
    const { changes: _, ...rest } = first;
    this.#recording = { format: 1, first: rest, frames: [], changes: [] };
    this.#before = first;
  }

  add(health: Health): void {
    const frame = difference(this.#before, health);
    if (Object.keys(frame).length > 1) this.#recording.frames.push(frame);
    this.#recording.changes.push(...health.changes.filter(({ at }) => at > this.#before.at));
    this.#before = health;
  }

  /** JSON with one frame on each line. The last frame marks the end. */
  text(): string {
    const { format, first, frames, changes } = this.#recording;
    const lines = (list: unknown[]) => `[\n${list.map(item => JSON.stringify(item)).join(',\n')}\n]`;
    const all = [...frames, { at: this.#before.at }];
    return `{"format":${format},\n"first":${JSON.stringify(first)},\n"frames":${lines(all)},\n"changes":${lines(changes)}}\n`;
  }
}

function difference(before: Health, { at, machines, changes: _, ...rest }: Health): Frame {
  const changed = Object.entries(rest).filter(
    ([key, value]) => !isDeepStrictEqual(before[key as keyof Health], value),
  );
  const isOld = (machine: unknown) => before.machines.some(old => isDeepStrictEqual(old, machine));
  return {
    at,
    ...Object.fromEntries(changed),
    ...(!isDeepStrictEqual(before.machines, machines) && {
      machines: machines.map(machine => (isOld(machine) ? machine.name : machine)),
    }),
  };
}
