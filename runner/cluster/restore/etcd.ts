/** The first step of `kfs restore etcd` refuses while any member works. */
import { loadPlan } from '../../plan/load.ts';
import { keyOf } from '../../run/cells/subjects.ts';
import type { StatePaths } from '../../state.ts';
import { ProcedureProgress } from '../procedure/progress.ts';

export const ETCD_PROCEDURE = 'restore-etcd';
const FIRST_STEP = 'restore-etcd-needed';

/**
 * Returns true if the attempt hasn't got past that step. The next one then tests all members again, because those that
 * were down may work by then.
 */
export function forgetIfRefused(paths: StatePaths): boolean {
  const progress = new ProcedureProgress(paths, ETCD_PROCEDURE);
  const members = loadPlan(paths.plan).machines.filter(({ roles }) => roles.includes('etcd'));
  if (members.every(({ name }) => progress.has(keyOf({ step: FIRST_STEP, subject: name })))) return false;
  progress.finish();
  return true;
}
