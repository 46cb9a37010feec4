import { compileBook } from '../../runner/book/compile.ts';
import type { Manifest } from '../../runner/book/manifest.ts';
import { stepById } from '../../runner/book/order.ts';
import type { Selection } from '../../runner/run/runner.ts';
import { CHECKOUT } from '../../runner/state.ts';
import type { Plan } from '../plan/plan.ts';
import { Simulation } from './simulation.ts';

export const manifest = await compileBook(CHECKOUT);

/** Another edition, in which these steps have another text, and those of `without` don't exist. */
export const edition = (changed: string[], without: string[] = []): Manifest => ({
  ...manifest,
  steps: manifest.steps
    .filter(({ id }) => !without.includes(id))
    .map(step => (changed.includes(step.id) ? { ...step, digest: `other-${step.id}` } : step)),
});

/** A cluster on which the selected steps have run, or else the whole book. */
export async function builtWith(
  plan: Plan,
  selection: Partial<Selection> = { drills: true },
  book = manifest,
) {
  const cluster = new Simulation(book, plan);
  await cluster.run({ what: [], ...selection });
  return cluster;
}

/** A cell is written `STEP SUBJECT`. */
export const idOf = (cell: string): string => cell.split(' ')[0]!;
export const stepsIn = (cells: string[]) => cells.map(cell => stepById(manifest, idOf(cell)));

/** Of all cells, those of these steps. */
export const among = (cells: string[], ...steps: string[]) =>
  cells.filter(cell => steps.includes(idOf(cell)));

export const onAll = (...steps: string[]): string[] =>
  ['n1', 'n2', 'n3'].flatMap(machine => steps.map(step => `${step} ${machine}`));
