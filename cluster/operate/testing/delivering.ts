/** Finds the steps that copy certificates to their users, so that tests can prove that `kfs renew` has them all. */
import { dirname } from 'node:path';
import type { Manifest, Step } from '../../../runner/book/manifest.ts';

/** What the workstation uses from where it is. */
const STAYS = /^(people|workstation)\//;

/** In the book's order. The files are named as `kfs pki renew` names them. */
export function stepsThatDeliver({ steps }: Pick<Manifest, 'steps'>, files: string[]): Step[] {
  const places = files.filter(file => file.endsWith('.crt') && !STAYS.test(file)).map(placeOf);
  return steps.filter(({ kind, text }) => kind === 'step' && places.some(place => text.includes(place)));
}

/** As a step writes it: a machine's files are packed by their folder, others are named. */
const placeOf = (file: string): string =>
  file.startsWith('machines/')
    ? `$KFS_PKI/${dirname(file).replace(/^machines\/[^/]+/, 'machines/$KFS_MACHINE')}"`
    : `$KFS_PKI/${file}`;
