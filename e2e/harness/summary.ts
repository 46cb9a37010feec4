/** The texts of `kfs test`: the list of suites, and the summary of a run. */
import { styleText } from 'node:util';
import { duration } from '../../base/duration.ts';
import { type Pass, readPasses } from '../../runner/publish/release/passes.ts';
import type { Requirement } from '../../runner/publish/release/requirements.ts';
import { CHECKOUT } from '../../runner/state.ts';
import { isLong } from './release.ts';
import type { SuiteResult } from './run-suite.ts';
import { type Outcome, type Suite, sumOf } from './suite.ts';

/** Of a suite's failures. */
const MOST_NAMED = 50;

const passInWords = (pass: Pass | undefined): string =>
  pass
    ? [pass.day, pass.edition && `edition ${pass.edition}`, pass.commit && `commit ${pass.commit}`]
        .filter(Boolean)
        .join(', ')
    : 'no record';

export function listOf(suites: Suite[], requirements: Requirement[]): string {
  const passes = readPasses(CHECKOUT);
  return suites
    .map(suite => {
      const { name, scope, about, parts } = suite;
      const due = requirements.some(one => one.suite === name && !one.isMet) ? ', due for the release' : '';
      const passed = isLong(suite) || due ? ` (last passed: ${passInWords(passes[name])}${due})` : '';
      return `${name.padEnd(14)} ${scope.padEnd(5)}  ${about}${passed}\n${parts ? `${' '.repeat(22)}parts for --only: ${parts.join(', ')}\n` : ''}`;
    })
    .join('');
}

export function dueOf(suites: Suite[]): string {
  if (suites.length === 0) return 'Nothing is left to run: every suite of the release has passed.\n';
  const time = duration(suites.reduce((sum, { minutes = 0 }) => sum + minutes * 60_000, 0));
  return `The release still needs about ${time}: ${suites.map(({ name }) => name).join(', ')}\n`;
}

const inWords = ({ passed, failed }: Outcome): string => `${passed} passed, ${failed} failed`;

/** The last line is read by continuous integration: `N passed, N failed`. */
export function summaryOf(results: SuiteResult[]): string {
  const lines = results.flatMap(({ name, durationMs, failures = [], ...counts }) => [
    `${styleText(counts.failed > 0 ? 'red' : 'green', `${name.padEnd(14)} ${inWords(counts)}`)}  ${styleText('dim', duration(durationMs))}`,
    ...failures.slice(0, MOST_NAMED).map(line => `  ${line}`),
  ]);
  return `\n${lines.join('\n')}\n\n${inWords(sumOf(...results))}\n`;
}
