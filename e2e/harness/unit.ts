/** The tests beside the code, by Node's own runner. */
import { globSync, readFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { CHECKOUT } from '../../runner/state.ts';
import { runOffline } from './offline.ts';
import { resultsOf } from './results.ts';
import { writePrograms } from './shared-process.ts';
import { runCommand, type Suite, withFailures } from './suite.ts';
import { inTemporaryFolder } from './temporary.ts';

/** For a test that names no limit of its own. */
const LIMIT_MS = { plain: 600_000, full: 3_600_000 };

const RESULTS = join(import.meta.dirname, 'results.ts');
const SLOWEST = join(import.meta.dirname, 'slowest.ts');

/** Files of the checkout that match a pattern, without those that match one which begins with `!`; sorted. */
export function testFiles(patterns: string[]): string[] {
  const exclude = patterns.filter(pattern => pattern.startsWith('!')).map(pattern => pattern.slice(1));
  const include = patterns.filter(pattern => !pattern.startsWith('!'));
  return globSync(include, { cwd: CHECKOUT, exclude }).sort();
}

/**
 * A suite or part of `*.test.ts` files. In the scope `full`, it also runs the tests that these files skip as too slow.
 * Files that run `offline` need neither the network nor a lab.
 */
export const unitSuite = (
  suite: Omit<Suite, 'run' | 'matches'>,
  files: string[],
  { offline = suite.scope === 'quick' } = {},
): Suite => ({
  ...suite,
  matches: filter => files.some(file => file.includes(filter)),
  async run({ output, signal, filter = '' }) {
    const [quick, full] = [suite.scope === 'quick', suite.scope === 'full'];
    const report = join(output, 'results.json');
    const args = [
      '--test',
      // These tests often wait for other processes, so it takes more of them to keep the processors busy.
      `--test-concurrency=${offline ? Math.min(availableParallelism() + 2, 8) : 2}`,
      `--test-timeout=${full ? LIMIT_MS.full : LIMIT_MS.plain}`,
      ...[`--test-reporter=${SLOWEST}`, '--test-reporter-destination=stdout'],
      ...[`--test-reporter=${RESULTS}`, `--test-reporter-destination=${report}`],
    ];
    const chosen = files.filter(file => file.includes(filter));
    const { status, strays } = await inTemporaryFolder(async environment => {
      args.push(...(quick ? writePrograms(chosen, environment.TMPDIR!) : chosen));
      if (offline) return runOffline(process.execPath, args, signal, environment);
      const status = await runCommand(process.execPath, args, signal, {
        ...environment,
        ...(full && { KFS_FULL: '1' }),
      });
      return { status, strays: [] };
    });
    return withFailures(resultsOf(readFileSync(report, 'utf8'), status), strays);
  },
});
