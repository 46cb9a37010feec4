/** Keeps a saved state of the lab from replacing anything that belongs to real machines. */
import { existsSync, readdirSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { KfsError } from '../../base/errors.ts';
import { labPaths } from '../../lab/paths.ts';
import { isHalfRestored } from '../../lab/restore.ts';
import { type StatePaths, statePaths } from '../../runner/state.ts';
import { ofLab } from '../plan/plan.ts';
import { hasKeys, machinesOf, OTHER_DIRECTORY, validPlanAt } from '../state/machines.ts';

/** `places` are the files and directories that the restore replaces besides those of the state directory. */
export function assertReplaceable(paths: StatePaths, places: string[] = []): void {
  assertLabs(paths);
  const roots = new Set(places.flatMap(place => [...stateAround(place), ...statesBelow(place)]));
  for (const root of roots) if (root !== paths.root) assertLabs(statePaths(root));
}

function assertLabs(paths: StatePaths): void {
  const machines = machinesOf(paths);
  const plan = validPlanAt(paths.plan);
  if (machines === 'real' || (plan && !ofLab(plan)))
    throw new KfsError(
      'refused',
      `${paths.root} belongs to real machines, so the lab won't replace its files`,
      {
        next: OTHER_DIRECTORY,
      },
    );
  // An interrupted restore may have brought the keys back, and not yet the plan.
  if (!machines && hasKeys(paths) && !isHalfRestored(labPaths(paths.lab)))
    throw new KfsError('refused', `the keys in ${paths.pki} may be those of real machines`, {
      next: 'put their plan back (`kfs plan check` must accept it), or move the keys away',
    });
}

const isState = (folder: string): boolean => {
  const paths = statePaths(folder);
  return existsSync(paths.about) || existsSync(join(paths.pki, 'root', 'ca.crt'));
};

function stateAround(place: string): string[] {
  if (isState(place)) return [place];
  return dirname(place) === place ? [] : stateAround(dirname(place));
}

function statesBelow(place: string): string[] {
  if (!statSync(place, { throwIfNoEntry: false })?.isDirectory()) return [];
  return readdirSync(place, { recursive: true, withFileTypes: true })
    .filter(({ name }) => name === 'pki')
    .map(({ parentPath }) => parentPath)
    .filter(isState);
}
