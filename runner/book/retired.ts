/** `retired` in `book.yaml`: the id of a step that the book no longer has stays known. */
import { KfsError } from '../../base/errors.ts';
import type { Manifest } from './manifest.ts';

/** Throws step-unknown, with the replacement, if an earlier edition had a step of this name. */
export function refuseRetired({ retired = {} }: Pick<Manifest, 'retired'>, name: string): void {
  if (!Object.hasOwn(retired, name)) return;
  throw new KfsError('step-unknown', `the step ${name} is retired, and ${retired[name]} replaces it`, {
    next: `name ${retired[name]} instead`,
  });
}
