import { KfsError } from '../../base/errors.ts';
import { requirementsOf } from '../../runner/publish/release/requirements.ts';
import { CHECKOUT } from '../../runner/state.ts';
import { type Choice, chooseSuites } from './choose.ts';
import { type RunOptions, runSuites } from './run.ts';
import { SUITES } from './suites.ts';
import { dueOf, listOf, summaryOf } from './summary.ts';

export const listSuites = (): string => listOf(SUITES, requirementsOf(CHECKOUT));

/** Runs the suites that this edition hasn't passed, or those of them that are named. Resolves with whether none of these is left. */
export async function runRelease(
  names: string[],
  options: RunOptions,
  signal: AbortSignal,
): Promise<boolean> {
  const named = names.length > 0 ? chooseSuites(SUITES, names) : SUITES;
  const others = names.filter(name => !requirementsOf(CHECKOUT).some(({ suite }) => suite === name));
  if (others.length > 0)
    throw new KfsError('usage', `a release doesn't need ${others.join(', ')}`, {
      next: 'leave out --release',
    });
  const due = () =>
    requirementsOf(CHECKOUT).flatMap(({ suite, isMet }) =>
      SUITES.filter(({ name }) => name === suite && !isMet),
    );
  const before = due();
  process.stdout.write(dueOf(before));
  const chosen = before.filter(suite => named.includes(suite));
  if (chosen.length === 0) return true;
  const results = await runSuites(chosen, options, signal);
  const left = due();
  process.stdout.write(`\n${dueOf(left)}${signal.aborted ? '' : summaryOf(results)}`);
  return !left.some(suite => chosen.includes(suite));
}

/** Resolves with whether everything has passed. */
export async function runTests(
  names: string[],
  options: Choice & RunOptions,
  signal: AbortSignal,
): Promise<boolean> {
  const suites = chooseSuites(SUITES, names, options);
  const results = await runSuites(suites, options, signal);
  if (signal.aborted) return false;
  // The process that started this suite beside others prints the summary.
  if (process.send) process.send(results, () => process.disconnect());
  else process.stdout.write(summaryOf(results));
  return results.every(({ failed }) => failed === 0);
}
