/** The real book on three simulated machines, for tests of upgrades. */

import { compileBook } from '../../../../runner/book/compile.ts';
import { CHECKOUT } from '../../../../runner/state.ts';
import type { Plan, Role } from '../../../plan/plan.ts';
import { VERSIONS } from '../../../plan/versions.ts';
import { testPlan } from '../../../testing/plan.ts';
import { Simulation } from '../../../testing/simulation.ts';

const ALL: Role[] = ['etcd', 'control', 'storage', 'node'];

export const planOf = (versions: Record<string, string> = {}): Plan => ({
  ...testPlan(ALL, ALL, ALL),
  versions: { ...VERSIONS, ...versions },
});

/** The whole book has run. */
export async function builtWith(plan: Plan): Promise<Simulation> {
  const cluster = new Simulation(await compileBook(CHECKOUT), plan);
  await cluster.run({ what: [], drills: true });
  return cluster;
}

/** Of all cells, those of these steps. */
export const among = (cells: string[], ...steps: string[]): string[] =>
  cells.filter(cell => steps.includes(cell.split(' ')[0]!));

export const onAll = (...steps: string[]): string[] =>
  ['n1', 'n2', 'n3'].flatMap(machine => steps.map(step => `${step} ${machine}`));
