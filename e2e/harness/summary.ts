/** The texts of `kfs test`: the list of suites, and the summary of a run. */
import { styleText } from 'node:util';
import { duration } from '../../base/duration.ts';
import { CHECKOUT } from '../../runner/state.ts';
import { isLong, readLastPassed } from './last-passed.ts';
import type { SuiteResult } from './run-suite.ts';
import type { Counts, Suite } from './suite.ts';

/** Of a suite's failures. */
const MOST_NAMED = 20;

export function listOf(suites: Suite[]): string {
  const commits = readLastPassed(CHECKOUT);
  return suites
    .map(suite => {
      const passed = isLong(suite) ? ` (last passed: ${commits[suite.name] ?? 'unknown'})` : '';
      return `${suite.name.padEnd(11)} ${suite.scope.padEnd(5)}  ${suite.about}${passed}\n`;
    })
    .join('');
}

const inWords = ({ passed, failed, skipped }: Counts): string =>
  `${passed} passed, ${failed} failed${skipped > 0 ? `, ${skipped} skipped` : ''}`;

/** The last line is read by continuous integration: `N passed, N failed`. */
export function summaryOf(results: SuiteResult[]): string {
  const lines = results.flatMap(({ name, durationMs, failures = [], ...counts }) => [
    `${styleText(counts.failed > 0 ? 'red' : 'green', `${name.padEnd(11)} ${inWords(counts)}`)}  ${styleText('dim', duration(durationMs))}`,
    ...failures.slice(0, MOST_NAMED).map(line => `  ${line}`),
  ]);
  const sum = (key: keyof Counts) => results.reduce((total, result) => total + result[key], 0);
  return `\n${lines.join('\n')}\n\n${inWords({ passed: sum('passed'), failed: sum('failed'), skipped: sum('skipped') })}\n`;
}
