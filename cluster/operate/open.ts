/** Opens book, plan and run engine for a command; compiler and engine are loaded only then. */

import { KfsError } from '../../base/errors.ts';
import { namesNear } from '../../base/near.ts';
import type { Manifest } from '../../runner/book/manifest.ts';
import { namesIn } from '../../runner/book/named.ts';
import { attachIfServed, openEngine, planIfValid } from '../../runner/control/open.ts';
import type { Runner } from '../../runner/run/runner.ts';
import type { Workspace } from '../../runner/state.ts';
import { CLUSTER_RULES } from '../plan/for-runner.ts';
import type { Plan } from '../plan/plan.ts';

export const planOnDisk = ({ paths }: Workspace): Plan | null | undefined =>
  planIfValid(CLUSTER_RULES, paths);

/** `plan` is read from the state directory unless it is given. */
export async function openRunner(workspace: Workspace, plan?: Plan | null): Promise<Runner<Plan>> {
  const [{ labPower }, { MirroredMachine }, { buildAhead }] = await Promise.all([
    import('../in-lab/power.ts'),
    import('./mirrored-machine.ts'),
    import('./build-ahead.ts'),
  ]);
  const { paths } = workspace;
  const runner = await openEngine(workspace, CLUSTER_RULES, {
    plan,
    machines: name =>
      name === 'workstation'
        ? null
        : new MirroredMachine({ name, configFile: paths.sshConfig }, paths.mirror),
    power: labPower(paths),
  });
  buildAhead(runner, paths);
  return runner;
}

/** For a command that also works while `kfs start` runs, by handing its work to that runner. */
export const openOrAttach = async (workspace: Workspace): Promise<Runner<Plan>> =>
  (await attachIfServed(workspace, CLUSTER_RULES)) ?? openRunner(workspace);

/** Refuses what names nothing in the book, with the nearest names. */
export function assertKnown(manifest: Manifest, what: string[]): void {
  const known = namesIn(manifest);
  const unknown = what.find(name => !known.includes(name));
  if (unknown === undefined) return;
  const near = namesNear(unknown, known);
  throw new KfsError('step-unknown', `the book has no step, page, chapter, or part named ${unknown}`, {
    next: near.length > 0 ? `did you mean ${near.join(', ')}?` : '`kfs status` lists all steps',
  });
}
