/** A new version needs the tests, the snapshot, and the drains of `kfs upgrade`, so nothing else may install one. */
import { KfsError } from '../../../base/errors.ts';
import type { Cells } from '../cells/derive.ts';
import type { CellRef } from '../cells/subjects.ts';

export function newVersionRefusal(cells: Cells, ref: CellRef): KfsError | undefined {
  const change = cells.newVersion(ref);
  if (!change) return undefined;
  const { component, from, to } = change;
  return new KfsError(
    'refused',
    `\`${ref.step}\` would change ${component.replaceAll('_', '-')} from ${from} to ${to}, which only an upgrade may do`,
    {
      next: `run \`kfs upgrade\`, or keep this version with \`versions: { ${component}: ${from} }\` in your plan`,
    },
  );
}
