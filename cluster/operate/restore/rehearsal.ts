/** Prepares a rehearsal: a second state directory with a closed lab, which gets a copy of one backup. */
import { delimiter, resolve } from 'node:path';
import { type StatePaths, statePaths } from '../../../runner/state.ts';
import type { Report } from '../../../software/builder/cache.ts';
import { discardRehearsal, isolate, startRehearsalLab } from '../../in-lab/rehearsal.ts';
import { labRepository } from '../../in-lab/servers.ts';
import { loadPlan } from '../../plan/load.ts';
import { chooseBackup } from '../backup/catalog.ts';
import { ProcedureProgress } from '../procedure/progress.ts';
import { FILL } from './rebuild.ts';
import { chooseForSteps, FILLED, type Filling, fillWorkstation } from './workstation.ts';

const ISOLATED = 'isolated';

export interface Rehearsal extends Filling {
  allMachines: boolean;
  memory: number;
  report: Report;
  signal?: AbortSignal;
}

export interface Prepared {
  paths: StatePaths;
  progress: ProcedureProgress;
}

/** An interrupted rehearsal of the same backup goes on. Any other one is deleted. */
export async function prepareRehearsal(real: StatePaths, rehearsal: Rehearsal): Promise<Prepared> {
  const { source, backup, tell } = rehearsal;
  const paths = statePaths(real.rehearsal);
  const open = () => new ProcedureProgress(paths, FILL);
  if (open().about !== backup.id) await discardRehearsal(paths);
  if (!open().has(FILLED)) await fillWorkstation(paths, rehearsal);
  const progress = open();
  if (!progress.has(ISOLATED)) {
    isolate(paths, rehearsal.allMachines);
    progress.add(ISOLATED);
  }
  tell('copying the backup into the lab');
  const copy = await source.copy(backup.id, labRepository(paths, loadPlan(paths.plan))!);
  const { id } = await chooseBackup(copy);
  chooseForSteps(paths, id);
  await startRehearsalLab(paths, { ...rehearsal, bytes: backup.bytes });
  return { paths, progress };
}

/** Steps inherit the environment, in which the real cluster's `kubectl` and `backup-machine` may be on the PATH. */
export function forgetCluster(env: NodeJS.ProcessEnv, { bin }: StatePaths): void {
  env.PATH = env.PATH?.split(delimiter)
    .filter(folder => resolve(folder) !== bin)
    .join(delimiter);
}
