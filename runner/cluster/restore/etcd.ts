/** The first step of `kfs restore etcd` refuses while any member works. */
import { loadPlan } from '../../plan/load.ts';
import { keyOf } from '../../run/cells/subjects.ts';
import type { StatePaths } from '../../state.ts';
import { ProcedureProgress } from '../procedure/progress.ts';

export const ETCD_PROCEDURE = 'restore-etcd';
const FIRST_STEP = 'restore-etcd-needed';

/** Whether one attempt has found all members down. Until then, it has changed nothing. */
export function hasBegun(paths: StatePaths): boolean {
  const progress = new ProcedureProgress(paths, ETCD_PROCEDURE);
  const members = loadPlan(paths.plan).machines.filter(({ roles }) => roles.includes('etcd'));
  return members.every(({ name }) => progress.has(keyOf({ step: FIRST_STEP, subject: name })));
}

/** Members that an earlier attempt found down may work by now, so several attempts must not add up to all. */
export function forgetUnlessBegun(paths: StatePaths): void {
  if (!hasBegun(paths)) new ProcedureProgress(paths, ETCD_PROCEDURE).finish();
}
