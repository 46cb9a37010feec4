/** Runs one suite. If it can't run, throws, or doesn't end, it has failed, and the result says why. */
import { styleText } from 'node:util';
import { formatError } from '../../base/errors.ts';
import { failure, type Outcome, type Part, type SuiteContext, withFailures } from './suite.ts';

export interface SuiteResult extends Outcome {
  name: string;
  durationMs: number;
}

/** Leaves room for a busy host, and for building what the cache lacks. */
const limitMs = ({ minutes = 0 }: Part): number => (40 + 3 * minutes) * 60_000;

/** `deadline` is the time by which all suites must have ended, as `Date.now()` counts. */
export async function runSuite(suite: Part, context: SuiteContext, deadline: number): Promise<SuiteResult> {
  process.stdout.write(`\n${styleText('bold', `── ${suite.name}`)}  ${styleText('dim', suite.about)}\n`);
  const begun = Date.now();
  const outcome = await outcomeOf(suite, context, Math.min(deadline - begun, limitMs(suite)));
  return { name: suite.name, durationMs: Date.now() - begun, ...outcome };
}

export async function outcomeOf(suite: Part, context: SuiteContext, withinMs: number): Promise<Outcome> {
  if (withinMs <= 0) return failure("didn't run: the time given with --within was over");
  const limit = AbortSignal.timeout(withinMs);
  const signal = AbortSignal.any([context.signal, limit]);
  const outcome = await suite.run({ ...context, signal }).catch(error => failure(formatError(error)));
  if (limit.aborted) return withFailures(outcome, [`didn't end within ${Math.ceil(withinMs / 60_000)} min`]);
  return outcome.passed + outcome.failed === 0 ? failure('ran no test') : outcome;
}
