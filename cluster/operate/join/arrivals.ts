/** Which machines answer, out of those that are being installed. Machines that were switched on together join together. */
import { answering, type Reach } from './answering.ts';

const ANSWER_MS = 5000;
/** How long the first waits for the others, which have their configs: no longer than it takes to install them. */
const TOGETHER_MS = 5 * 60_000;

export class Arrivals {
  readonly #reach: Reach;
  readonly #since = new Map<string, number>();

  constructor(reach: Reach) {
    this.#reach = reach;
  }

  /** All of them, or none yet, or those that answer when the others take too long. */
  async ready(names: string[], now = Date.now()): Promise<string[]> {
    const ready = await answering(this.#reach, names, ANSWER_MS);
    for (const name of [...this.#since.keys()]) if (!ready.includes(name)) this.#since.delete(name);
    for (const name of ready) if (!this.#since.has(name)) this.#since.set(name, now);
    const longest = Math.max(...[...this.#since.values()].map(since => now - since));
    return ready.length === names.length || longest >= TOGETHER_MS ? ready : [];
  }
}
