/** Opens book, plan, and engine for a command. Compiler and engine are loaded only then. */
import type { Plan } from '../plan.ts';
import type { PlanRules } from '../plan-rules.ts';
import type { RunnerOptions } from '../run/engine.ts';
import type { Runner } from '../run/runner.ts';
import type { StatePaths, Workspace } from '../state.ts';
import { isServed } from './socket.ts';

/** The plan between two steps. Undefined while it can't be read, which its own check tells better. */
export function planIfValid<P extends Plan>(rules: PlanRules<P>, paths: StatePaths): P | null | undefined {
  try {
    return rules.load(paths);
  } catch {
    return undefined;
  }
}

/** The plan is read from its file unless `more` has one. */
export async function openEngine<P extends Plan>(
  { book, paths }: Workspace,
  rules: PlanRules<P>,
  more: Partial<RunnerOptions<P>> = {},
): Promise<Runner<P>> {
  const [{ compileBook }, { createRunner }] = await Promise.all([
    import('../book/compile.ts'),
    import('../run/engine.ts'),
  ]);
  const manifest = await compileBook(book);
  const plan = more.plan === undefined ? rules.load(paths) : more.plan;
  return createRunner({ ...more, manifest, plan, rules, paths, planOnDisk: () => planIfValid(rules, paths) });
}

/** A runner that hands its work to `kfs start`. Undefined if that doesn't run in this state directory. */
export async function attachIfServed<P extends Plan>(
  { book, paths }: Workspace,
  rules: PlanRules<P>,
): Promise<Runner<P> | undefined> {
  if (!(await isServed(paths))) return undefined;
  const [{ compileBook }, { attach }] = await Promise.all([
    import('../book/compile.ts'),
    import('./attached.ts'),
  ]);
  const manifest = await compileBook(book);
  const plan = rules.load(paths);
  return attach(manifest, paths, rules, () => planIfValid(rules, paths) ?? plan);
}
