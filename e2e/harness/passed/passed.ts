/**
 * Which tests have passed, for any checkout: a test for which nothing has changed since need not run again. All depend on
 * the program; on the book depend only those that have read it.
 */
import { hash } from 'node:crypto';
import { mkdirSync, readdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { CHECKOUT } from '../../../runner/state.ts';
import { cacheFolder } from '../../../software/builder/cache.ts';
import { readSources, type Sources } from './sources.ts';

/** Later, it runs again: the date, the packages of the host and the cache are nowhere among its sources. */
const TRUSTED_MS = 7 * 86_400_000;

export class PassedTests {
  readonly #suite: string;
  readonly #dir: string;
  readonly #checkout: string;
  readonly #sources: Sources | undefined;
  /** Of the tests as they were before they ran. */
  readonly #before = new Map<string, string>();

  constructor(suite: string, dir = cacheFolder('tests'), checkout = CHECKOUT) {
    this.#suite = suite;
    this.#dir = dir;
    this.#checkout = checkout;
    this.#sources = readSources(checkout);
  }

  /** Whether these files, which are run as one, have passed as they are now. Asked before they run. */
  has(...files: string[]): boolean {
    const sources = this.#sources;
    if (!sources) return false;
    const digest = sources.of(files);
    this.#before.set(files.join(), digest);
    return [true, false].some(book => isTrusted(join(this.#dir, this.#key(sources, digest, book))));
  }

  /** `readers`: those of the files that have read the book. */
  remember(tests: string[][], readers: Set<string>): void {
    const sources = readSources(this.#checkout);
    // Whoever changes something while the tests run doesn't know which of the two has passed.
    if (!sources || sources.program !== this.#sources?.program || sources.book !== this.#sources.book) return;
    mkdirSync(this.#dir, { recursive: true });
    for (const old of readdirSync(this.#dir).map(name => join(this.#dir, name)))
      if (!isTrusted(old)) rmSync(old, { force: true });
    for (const files of tests) {
      const digest = sources.of(files);
      if (digest !== this.#before.get(files.join())) continue;
      const book = files.some(file => readers.has(file));
      writeFileSync(join(this.#dir, this.#key(sources, digest, book)), '');
    }
  }

  #key(sources: Sources, tests: string, book: boolean): string {
    const parts = [process.version, this.#suite, sources.program, tests, book && sources.book];
    return hash('sha256', parts.join(' '));
  }
}

/** Whether this file was written for something that has passed, not too long ago. */
export function isTrusted(file: string): boolean {
  const stats = statSync(file, { throwIfNoEntry: false });
  return stats !== undefined && Date.now() - stats.mtimeMs < TRUSTED_MS;
}
