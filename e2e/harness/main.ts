/** What `kfs test` loads when it's called. */
import { join } from 'node:path';
import { CHECKOUT } from '../../runner/state.ts';
import { type Choice, chooseSuites } from './choose.ts';
import { type RunOptions, runSuites } from './run.ts';
import { runCommand } from './suite.ts';
import { SUITES } from './suites.ts';
import { listOf, summaryOf } from './summary.ts';

/** A report, which can be named like a suite. It counts as no test, because new advisories appear without any change here. */
const FAULTS = 'faults';

export const listSuites = (): string => listOf(SUITES);

/** Resolves with whether everything has passed. */
export async function runTests(
  names: string[],
  options: Choice & RunOptions,
  signal: AbortSignal,
): Promise<boolean> {
  const suites = chooseSuites(SUITES, names, options, [FAULTS]);
  const results = await runSuites(suites, options, signal);
  if ([...names, ...(options.with ?? [])].includes(FAULTS))
    await runCommand(join(CHECKOUT, 'kfs'), ['software', 'faults'], signal);
  if (signal.aborted) return false;
  // The process that started this suite beside others prints the summary.
  if (process.send) process.send(results, () => process.disconnect());
  else process.stdout.write(summaryOf(results));
  return results.every(({ failed }) => failed === 0);
}
