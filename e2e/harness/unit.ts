/** The tests beside the code, by Node's own runner. */
import { globSync, readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { CHECKOUT } from '../../runner/state.ts';
import { TRUSTING } from './passed/pages.ts';
import { PassedTests } from './passed/passed.ts';
import { readersIn, watching } from './passed/readers.ts';
import { resultsOf } from './passed/results.ts';
import { nothingMatches, runCommand, type Suite, sayUnchanged, tool } from './suite.ts';
import { inTemporaryFolder } from './temporary.ts';

/** The longest that a test may take which names no limit of its own, milliseconds: a test that hangs is a failed one. */
const LIMIT_MS = { plain: 600_000, full: 3_600_000 };

/**
 * The longest that a suite may take, milliseconds. A file whose tests have ended goes on while one of them has left
 * something open; Node's own remedy, --test-force-exit, ends it at once, and loses results that are still on their way.
 */
const SUITE_LIMIT_MS = { plain: 40 * 60_000, full: 90 * 60_000 };

const RESULTS = join(import.meta.dirname, 'passed', 'results.ts');

/** Files of the checkout that match a pattern, without those that match one which begins with `!`; sorted. */
export function testFiles(patterns: string[]): string[] {
  const exclude = patterns.filter(pattern => pattern.startsWith('!')).map(pattern => pattern.slice(1));
  const include = patterns.filter(pattern => !pattern.startsWith('!'));
  return globSync(include, { cwd: CHECKOUT, exclude }).sort();
}

/** A suite of `*.test.ts` files below some folders. If it is a slow one, what its files skip otherwise is run. */
export const unitSuite = (
  name: string,
  about: string,
  patterns: string[],
  { full, minutes }: Pick<Suite, 'full' | 'minutes'> = {},
): Suite => ({
  name,
  about,
  ...(full && { full }),
  ...(minutes && { minutes }),
  async run({ output, signal, filter, trusting }) {
    const matching = testFiles(patterns).filter(file => !filter || file.includes(filter));
    if (filter && matching.length === 0) return nothingMatches(filter);
    const passed = new PassedTests(name);
    const known = matching.filter(file => passed.has(file));
    if (trusting && known.length > 0) sayUnchanged(`the tests in ${known.length} files`);
    const files = trusting ? matching.filter(file => !known.includes(file)) : matching;
    if (files.length === 0) return { passed: 0, failed: 0, skipped: 0 };
    const [report, readers] = [join(output, 'results.json'), join(output, 'readers')];
    const args = [
      '--test',
      '--test-concurrency=2',
      `--test-timeout=${full ? LIMIT_MS.full : LIMIT_MS.plain}`,
      ...['--test-reporter=spec', '--test-reporter-destination=stdout'],
      ...[`--test-reporter=${RESULTS}`, `--test-reporter-destination=${report}`],
      ...files,
    ];
    const limit = AbortSignal.timeout(full ? SUITE_LIMIT_MS.full : SUITE_LIMIT_MS.plain);
    const either = AbortSignal.any([signal, limit]);
    const status = await inTemporaryFolder(environment =>
      runCommand(tool('node'), args, either, {
        ...environment,
        ...watching(readers),
        ...(full && { KFS_FULL: '1' }),
        ...(trusting && { [TRUSTING]: '1' }),
      }),
    );
    if (limit.aborted)
      process.stdout.write(`${name} did not end in time: a file may have left something open\n`);
    const results = resultsOf(readFileSync(report, 'utf8'), status);
    passed.remember(
      results.passed.map(file => [relative(CHECKOUT, file)]),
      readersIn(readers),
    );
    return { ...results.counts, failures: results.failures };
  },
});
