/** Steps for machines that were off while others joined, noted in a file until those machines are back. */

import { join } from 'node:path';
import { z } from 'zod';
import { readJson, replaceJson } from '../../../base/json-file.ts';

/** `subject` is the machine that was off. */
const schema = z.object({ step: z.string(), subject: z.string() });
type PostponedStep = z.infer<typeof schema>;

export class Postponed {
  readonly #file: string;

  constructor(folder: string) {
    this.#file = join(folder, 'postponed.json');
  }

  /** Those of these machines. One that has left the plan doesn't come back. */
  async of(machines: string[]): Promise<PostponedStep[]> {
    return (await this.#read()).filter(({ subject }) => machines.includes(subject));
  }

  async add(steps: PostponedStep[]): Promise<void> {
    if (steps.length === 0) return;
    const others = (await this.#read()).filter(
      old => !steps.some(({ step, subject }) => step === old.step && subject === old.subject),
    );
    replaceJson(this.#file, [...others, ...steps]);
  }

  async forget(isOver: (postponed: PostponedStep) => boolean): Promise<void> {
    const all = await this.#read();
    const left = all.filter(one => !isOver(one));
    if (left.length < all.length) replaceJson(this.#file, left);
  }

  async #read(): Promise<PostponedStep[]> {
    const next = 'delete the file, and run `kfs run --stale` when all machines are on';
    return readJson(this.#file, schema.array(), next) ?? [];
  }
}
