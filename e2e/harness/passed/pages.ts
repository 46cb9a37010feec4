/** Pages in which a test has found no fault: one that is built the same again need not be opened once more. */
import { hash } from 'node:crypto';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { CHECKOUT } from '../../../runner/state.ts';
import { cacheFolder } from '../../../software/builder/cache.ts';
import { isTrusted } from './passed.ts';
import { readSources } from './sources.ts';

/** Set for tests that may leave out what has passed. */
export const TRUSTING = 'KFS_TRUST_PASSED';

export class PassedPages {
  readonly #dir: string;
  /** Of the program and the test; undefined where nothing may be left out. */
  readonly #looker: string | undefined;

  /** `what`: the test's name, in the file `test`. */
  constructor(what: string, test: string, dir = cacheFolder('tests'), checkout = CHECKOUT) {
    this.#dir = dir;
    const sources = process.env[TRUSTING] ? readSources(checkout) : undefined;
    if (sources) this.#looker = `${what} ${sources.program} ${sources.of([relative(checkout, test)])}`;
  }

  /** `html` names its styles and scripts by their digests. */
  has(html: string): boolean {
    return this.#looker !== undefined && isTrusted(this.#fileOf(html));
  }

  remember(html: string): void {
    if (this.#looker === undefined) return;
    mkdirSync(this.#dir, { recursive: true });
    writeFileSync(this.#fileOf(html), '');
  }

  #fileOf = (html: string): string => join(this.#dir, hash('sha256', `${this.#looker} ${html}`));
}
