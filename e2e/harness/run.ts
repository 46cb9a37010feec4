/** Runs suites in their order, after installing what they need. */
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { formatError } from '../../base/errors.ts';
import { ensurePackages, missingPackages } from '../../base/host-packages.ts';
import { CHECKOUT } from '../../runner/state.ts';
import { borrowTools } from '../../software/builder/tools.ts';
import { beginBeside } from './beside.ts';
import { WORKSTATION } from './packages.ts';
import { hasUncommitted, isLong, noteResult, underTest } from './release.ts';
import { runSuite, type SuiteResult } from './run-suite.ts';
import { failure, outputFolder, type Suite } from './suite.ts';

export interface RunOptions {
  release?: boolean;
  full?: boolean;
  fresh?: boolean;
  keep?: boolean;
  continue?: string;
  /** Minutes. */
  within?: number;
  only?: string;
}

/** A short suite changes no file of the checkout, unless it runs for a release. */
const isNoted = (suite: Suite, { only, release = false, continue: kept }: RunOptions): boolean =>
  only === undefined && kept === undefined && (release || isLong(suite));

export async function runSuites(
  suites: Suite[],
  options: RunOptions,
  signal: AbortSignal,
): Promise<SuiteResult[]> {
  // A clone would otherwise fetch builds from its forge, and the tests are about this checkout's own.
  process.env.KFS_RELEASES ||= 'none';
  const deadline = Date.now() + (options.within ?? Infinity) * 60_000;
  // A suite that runs beside others was started by a process that has done this.
  if (!process.send) await installNeeds(suites);
  const results: SuiteResult[] = [];
  // Scopes don't overlap, because the time limits of one weren't chosen for the load of another.
  for (const scope of Map.groupBy(suites, suite => suite.scope).values()) {
    const beside: (() => Promise<SuiteResult>)[] = [];
    for (const suite of scope) {
      if (signal.aborted) break;
      if (suite.beside && suite !== scope.at(-1) && availableParallelism() > 1 && Date.now() < deadline)
        beside.push(runBeside(suite, options, deadline, signal));
      else results.push(await runHere(suite, options, deadline, signal));
    }
    for (const finish of beside) results.push(await finish());
  }
  return results;
}

/** If packages are missing and can't be installed, the reader gets one line for all of them, before any suite runs. */
async function installNeeds(suites: Suite[]): Promise<void> {
  const needs = suites.flatMap(({ needs = [] }) => needs);
  await ensurePackages([...new Set([...WORKSTATION, ...needs])], console.log).catch(error => {
    if (missingPackages(needs).length > 0) throw error;
    console.log(formatError(error));
  });
  if (process.getuid?.() !== 0)
    await borrowTools(['unshare']).catch(error => console.log(formatError(error)));
}

async function runHere(
  suite: Suite,
  options: RunOptions,
  deadline: number,
  signal: AbortSignal,
): Promise<SuiteResult> {
  const { only: filter, full, fresh, keep } = options;
  const refusal = options.release && whyNotNow(suite, deadline);
  if (refusal) return { name: suite.name, durationMs: 0, ...failure(`didn't run: ${refusal}`) };
  const context = { output: outputFolder(suite.name), signal, filter, full, fresh: fresh || full, keep };
  const tested = isNoted(suite, options) && underTest();
  const result = await runSuite(suite, { ...context, continue: options.continue }, deadline);
  if (tested && !signal.aborted) console.log(noteResult(result, tested));
  return result;
}

/** The release then goes on with its other suites. */
function whyNotNow({ minutes = 0, clones }: Suite, deadline: number): string | undefined {
  if (clones && hasUncommitted()) return 'it tests the last commit, so commit your changes first';
  if (Date.now() + minutes * 60_000 > deadline)
    return `it needs about ${minutes} min, which --within doesn't leave`;
  return undefined;
}

/** Starts a suite in a process of its own. The function that is returned prints its output and waits for its result. */
function runBeside(
  { name }: Suite,
  options: RunOptions,
  deadline: number,
  signal: AbortSignal,
): () => Promise<SuiteResult> {
  const log = join(CHECKOUT, 'test-results', `${name}.log`);
  const left = Math.ceil((deadline - Date.now()) / 60_000);
  const args = [
    ...(Number.isFinite(left) ? ['--within', String(left)] : []),
    ...(options.only ? ['--only', options.only] : []),
    ...(['full', 'fresh', 'keep'] as const).filter(flag => options[flag]).map(flag => `--${flag}`),
  ];
  console.log(
    `\n── ${name}  runs beside the other suites. Its output is in ${log} and will appear here later.`,
  );
  const finish = beginBeside<SuiteResult[]>(['test', name, ...args], log, signal);
  return async () =>
    (await finish())?.[0] ?? { name, durationMs: 0, ...failure(`ended without a result. Read ${log}`) };
}
