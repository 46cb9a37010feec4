/** A state directory belongs to a lab or to real machines, from the moment it has keys. */
import { hash, X509Certificate } from 'node:crypto';
import { existsSync, lstatSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { KfsError } from '../../base/errors.ts';
import { type StatePaths, statePaths } from '../../runner/state.ts';
import { parsePlan, readPlanText } from '../plan/load.ts';
import { ofLab, type Plan } from '../plan/plan.ts';
import { type Keys, readAbout } from './about.ts';

/** The name in the plan that the lab writes. */
const LAB_NAME = 'lab';

const rootCertificate = ({ pki }: StatePaths): string => join(pki, 'root', 'ca.crt');

/** A link counts even while the disk behind it is away. */
export const hasKeys = (paths: StatePaths): boolean =>
  existsSync(rootCertificate(paths)) ||
  (existsSync(paths.root) && lstatSync(paths.pki, { throwIfNoEntry: false })?.isSymbolicLink() === true);

/** Undefined if it's missing or invalid. A pipe is left for the command, because it can be read only once. */
export function validPlanAt(file: string): Plan | undefined {
  try {
    return statSync(file).isFile() ? parsePlan(readPlanText(file), file).plan : undefined;
  } catch {
    return undefined;
  }
}

/** The name of the cluster for which the keys were made, and what identifies them. */
function readRoot(paths: StatePaths): { name: string | undefined; root: string } | undefined {
  try {
    const { subject, publicKey } = new X509Certificate(readFileSync(rootCertificate(paths)));
    const root = hash('sha256', publicKey.export({ type: 'spki', format: 'der' }));
    return { name: /^O=(.*)$/m.exec(subject)?.[1], root };
  } catch {
    return undefined;
  }
}

/** What was noted holds until other keys arrive, which are judged by the plan. Undefined while that isn't possible. */
export function keysOf(paths: StatePaths): Keys | undefined {
  const noted = readAbout(paths).keys;
  const found = readRoot(paths);
  if (!found || found.root === noted?.root) return noted;
  const own = statePaths(paths.root).plan;
  const plan = validPlanAt(existsSync(own) ? own : paths.plan);
  if (!plan) return undefined;
  // With another name, the plan has taken the place of the one for which the keys were made.
  const isLab = found.name === plan.name ? ofLab(plan) : found.name === LAB_NAME;
  return { machines: isLab ? 'lab' : 'real', root: found.root };
}

export const machinesOf = (paths: StatePaths): Keys['machines'] | undefined => keysOf(paths)?.machines;

/** Enough to set keys aside, but not to replace them: their plan is gone, and a real cluster may have the same name. */
export const looksLikeLab = (paths: StatePaths): boolean =>
  !existsSync(paths.plan) && existsSync(paths.lab) && readRoot(paths)?.name === LAB_NAME;

/** Keys count as real until they're known to be a lab's. */
export function mayBeReal(paths: StatePaths): boolean {
  const machines = machinesOf(paths);
  return machines ? machines === 'real' : hasKeys(paths);
}

export const OTHER_DIRECTORY = 'give the lab a state directory of its own: kfs --state DIR lab up';

/** Throws plan-invalid if the plan is for the other kind of machines, and state-broken for a newer directory. */
export function assertOwnPlan(paths: StatePaths, plan: Plan | null | undefined): void {
  const machines = machinesOf(paths);
  if (!plan) return;
  if (machines === 'lab' && !ofLab(plan))
    throw new KfsError('plan-invalid', `the plan has real machines, but ${paths.root} has a lab's keys`, {
      next: 'set the lab aside, and begin with new keys: kfs plan init',
    });
  if (machines === 'real' && ofLab(plan))
    throw new KfsError(
      'plan-invalid',
      `the plan is a lab's, but ${paths.root} has the keys of real machines`,
      {
        next: `put your own plan back, and ${OTHER_DIRECTORY}`,
      },
    );
}

/** Before a lab's plan is written. */
export function assertNotReal(paths: StatePaths): void {
  if (machinesOf(paths) === 'real')
    throw new KfsError('refused', `${paths.root} has the keys of real machines`, { next: OTHER_DIRECTORY });
}
