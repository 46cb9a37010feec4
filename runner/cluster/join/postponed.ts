/** Steps for machines that were off while others joined, kept in a file until those machines are back. */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { replaceJson } from '../../install/folder.ts';

export interface PostponedStep {
  step: string;
  /** The machine that was off. */
  subject: string;
}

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
    await replaceJson(this.#file, [...others, ...steps]);
  }

  async forget(isOver: (postponed: PostponedStep) => boolean): Promise<void> {
    const all = await this.#read();
    const left = all.filter(one => !isOver(one));
    if (left.length < all.length) await replaceJson(this.#file, left);
  }

  async #read(): Promise<PostponedStep[]> {
    const text = await readFile(this.#file, 'utf8').catch((error: NodeJS.ErrnoException) => {
      if (error.code === 'ENOENT') return '[]';
      throw error;
    });
    return JSON.parse(text) as PostponedStep[];
  }
}
