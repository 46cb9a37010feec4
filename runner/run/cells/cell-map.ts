import type { CellRef } from './subjects.ts';

/** A map by cell. Deriving looks cells up so often that joining their names to a key would take most of its time. */
export class CellMap<T> {
  readonly #bySubject = new Map<string, Map<string, T>>();

  get({ step, subject }: CellRef): T | undefined {
    return this.#bySubject.get(subject)?.get(step);
  }

  set({ step, subject }: CellRef, value: T): T {
    const steps = this.#bySubject.get(subject);
    if (steps) steps.set(step, value);
    else this.#bySubject.set(subject, new Map([[step, value]]));
    return value;
  }
}
