/** Notes how far a procedure has come, so that its command goes on after an interruption. */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { readJson, replaceJson } from '../../../base/json-file.ts';
import type { StatePaths } from '../../../runner/state.ts';

const noteSchema = z.object({ about: z.string(), at: z.number(), done: z.array(z.string()) });

/** After this pause, the cluster may have changed so much that the first steps must look at it again. */
const LONGEST_PAUSE_MS = 24 * 60 * 60_000;

export class ProcedureProgress {
  readonly #file: string;
  #note: z.infer<typeof noteSchema> | undefined;

  constructor({ procedures }: StatePaths, name: string) {
    this.#file = join(procedures, `${name}.json`);
    this.#note = readJson(this.#file, noteSchema, 'delete the file, so that the command starts over');
  }

  /** What the unfinished procedure works on, such as a backup or a machine. Undefined if there is none. */
  get about(): string | undefined {
    return this.#note?.about;
  }

  /** Forgets an earlier attempt, unless it was recent and about the same. Writes nothing. */
  begin(about = '', now = Date.now()): this {
    if (this.#note?.about !== about || now - this.#note.at > LONGEST_PAUSE_MS)
      this.#note = { about, at: now, done: [] };
    return this;
  }

  has(key: string): boolean {
    return this.#note?.done.includes(key) ?? false;
  }

  add(...keys: string[]): void {
    const { about = '', done = [] } = this.#note ?? {};
    this.#note = { about, at: Date.now(), done: [...done, ...keys] };
    replaceJson(this.#file, this.#note);
  }

  /** Writes nothing. The next `add` saves the note without these. */
  forget(...keys: string[]): void {
    if (this.#note) this.#note.done = this.#note.done.filter(key => !keys.includes(key));
  }

  finish(): void {
    this.#note = undefined;
    rmSync(this.#file, { force: true });
  }
}
