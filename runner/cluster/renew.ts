/** Which steps of a book bring certificates to the programs that use them: after a renewal they have to run again. */
import { dirname } from 'node:path';
import { compileBook } from '../book/compile.ts';
import type { Manifest, Step } from '../book/manifest.ts';
import type { Change } from '../pki/init.ts';
import type { Plan } from '../plan/plan.ts';
import { readCells } from '../run/cells/read-cells.ts';
import type { Workspace } from '../state.ts';

/** What the workstation uses from where it is. */
const STAYS = /^(people|workstation)\//;

/**
 * What is left to do after a renewal, if a machine has any of it: the checks of some of these steps pass as long as the
 * old certificate is valid, so that only `--force` brings the new one.
 */
export async function adviceAfterRenewal(
  { book, paths }: Workspace,
  plan: Plan,
  changes: Pick<Change, 'file'>[],
): Promise<string> {
  const manifest = await compileBook(book);
  const cells = readCells({ manifest, plan, paths });
  const begun = new Set(cells.filter(({ status }) => status !== 'todo').map(({ step }) => step));
  const again = stepsThatDeliver(manifest, changes).filter(({ id }) => begun.has(id));
  if (again.length === 0) return '';
  const command = `kfs run --force ${again.map(({ id }) => id).join(' ')}`;
  return `\nThe cluster still uses the old certificates. To replace them:\n  ${command}\n`;
}

/** In the book's order; `changes` as `kfs pki renew` tells them. */
export function stepsThatDeliver(
  { steps }: Pick<Manifest, 'steps'>,
  changes: Pick<Change, 'file'>[],
): Step[] {
  const places = changes
    .map(({ file }) => file)
    .filter(file => file.endsWith('.crt') && !STAYS.test(file))
    .map(placeOf);
  return steps.filter(({ kind, text }) => kind === 'step' && places.some(place => text.includes(place)));
}

/** As a step writes it: a machine's files are packed by their folder, others are named. */
const placeOf = (file: string): string =>
  file.startsWith('machines/')
    ? `$KFS_PKI/${dirname(file).replace(/^machines\/[^/]+/, 'machines/$KFS_MACHINE')}"`
    : `$KFS_PKI/${file}`;
