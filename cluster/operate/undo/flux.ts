/** Keeps Flux out of a restore. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { KfsError } from '../../../base/errors.ts';
import type { StatePaths } from '../../../runner/state.ts';
import type { Plan } from '../../plan/plan.ts';

/** Flux would scale a stopped application up again, and create its missing PVC empty. */
export async function suspendFluxFor(
  namespace: string,
  plan: Pick<Plan, 'gitops'>,
  paths: StatePaths,
  tell: (line: string) => void,
): Promise<void> {
  const script = join(paths.bin, 'gitops');
  if (!plan.gitops?.namespaces.includes(namespace) || !existsSync(script)) return;
  const { failed, stdout } = await execa(script, ['suspend'], { reject: false });
  const next = 'run `gitops suspend`, and then the same command again';
  if (failed) throw new KfsError('step-failed', "Flux isn't suspended", { next });
  tell(stdout);
}
