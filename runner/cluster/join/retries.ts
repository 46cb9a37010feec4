/** What has failed is tried again, later and later. */

const AGAIN_MS = 30_000;
const MOST_AGAIN_MS = 10 * 60_000;

export class Retries {
  readonly #failures = new Map<string, number>();
  #notBefore = 0;

  get mustWait(): boolean {
    return performance.now() < this.#notBefore;
  }

  /** Returns the sentence that tells of the next try. */
  failed(what: string): string {
    const failures = (this.#failures.get(what) ?? 0) + 1;
    this.#failures.set(what, failures);
    const pause = Math.min(MOST_AGAIN_MS, AGAIN_MS * 2 ** (failures - 1));
    this.#notBefore = performance.now() + pause;
    return `The next try is in ${Math.round(pause / 1000)} s.`;
  }
}
