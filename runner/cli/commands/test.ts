/** `kfs test`, which is `npm test`: installs what the tests need, runs every suite, counts. */
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { type Command, InvalidArgumentError, Option } from 'commander';
import { duration } from '../../../base/duration.ts';
import { formatError } from '../../../base/errors.ts';
import { ensurePackages, missingPackages } from '../../../base/host-packages.ts';
import { beginBeside } from '../../../e2e/harness/beside.ts';
import { chooseSuites } from '../../../e2e/harness/choose.ts';
import { TEST_PACKAGES } from '../../../e2e/harness/packages.ts';
import {
  type Counts,
  type Outcome,
  outputFolder,
  type Suite,
  type SuiteContext,
} from '../../../e2e/harness/suite.ts';
import { SUITES } from '../../../e2e/harness/suites.ts';
import { CHECKOUT } from '../../state.ts';
import { paint } from '../context.ts';
import { EXIT } from '../exit.ts';

interface TestFlags {
  full?: boolean;
  with?: string[];
  fresh?: boolean;
  keep?: boolean;
  within?: number;
  only?: string;
  list?: boolean;
}

interface SuiteResult extends Outcome {
  name: string;
  durationMs: number;
}

/** Of a suite's failures, in the summary. */
const MOST_NAMED = 10;

export function register(program: Command): void {
  program
    .command('test')
    .description("run the project's own tests (npm test)")
    .argument('[suite...]', 'suites to run (default: all)')
    .option('--full', 'also run the slow suites')
    .option('--with <suite...>', 'also run these slow suites')
    .option('--fresh', 'also run what has passed before, and for which nothing has changed')
    .addOption(
      new Option(
        '--within <minutes>',
        "leave out slow tests that wouldn't finish within this time, and name them",
      ).argParser(minutes),
    )
    .option('--only <text>', 'only test files whose path contains this text')
    .option('--keep', 'leave the lab of a suite that runs the book, to look at its machines')
    .option('--list', 'list the suites')
    .action(async (names: string[], flags: TestFlags) => {
      if (flags.list) return list();
      const fresh = flags.fresh || flags.full;
      // What is named is to be run.
      const trusting = !fresh && names.length === 0 && flags.only === undefined;
      const chosen = chooseSuites(SUITES, names, flags.full, flags.with);
      process.exitCode = await runSuites(chosen, { ...flags, fresh }, trusting);
    });
}

function minutes(text: string): number {
  if (/^[1-9]\d*$/.test(text)) return Number(text);
  throw new InvalidArgumentError('Write a whole number of minutes, 1 or more.');
}

const list = (): void => {
  for (const suite of SUITES) process.stdout.write(`${suite.name.padEnd(10)} ${suite.about}\n`);
};

async function runSuites(suites: Suite[], flags: TestFlags, trusting: boolean): Promise<number> {
  const interrupt = new AbortController();
  const { signal } = interrupt;
  process.once('SIGINT', () => interrupt.abort()).once('SIGTERM', () => interrupt.abort());
  const deadline = Date.now() + (flags.within ?? Infinity) * 60_000;
  const fits = (minutes: number) => Date.now() + minutes * 60_000 <= deadline;
  const missing = await installPackages();
  const results: SuiteResult[] = [];
  const beside: (() => Promise<SuiteResult>)[] = [];
  for (const suite of suites) {
    if (signal.aborted) break;
    // What is slow has limits that were measured with nothing beside it.
    if (suite.full) for (const finish of beside.splice(0)) results.push(await finish());
    const lacks = (suite.needs ?? []).filter(name => missing.includes(name));
    const late = !fits(suite.minutes ?? 0);
    if (lacks.length > 0) results.push(skip(suite, `this host lacks ${lacks.join(', ')}`));
    else if (late) results.push(skip(suite, "it wouldn't finish in time"));
    else if (suite.beside && suite !== suites.at(-1) && availableParallelism() > 1)
      beside.push(runBeside(suite, flags, deadline, signal));
    else {
      const { only: filter, full, fresh, keep } = flags;
      results.push(await runSuite(suite, { signal, filter, full, fresh, keep, trusting, fits }));
    }
  }
  for (const finish of beside) results.push(await finish());
  if (signal.aborted) return EXIT.interrupted;
  return process.send ? tell(results) : summarize(results);
}

/** Starts a suite in a process of its own; what is returned prints its output and resolves with what it counted. */
function runBeside(
  { name }: Suite,
  flags: TestFlags,
  deadline: number,
  signal: AbortSignal,
): () => Promise<SuiteResult> {
  const log = join(CHECKOUT, 'test-results', `${name}.log`);
  const left = Math.floor((deadline - Date.now()) / 60_000);
  const within = Number.isFinite(left) ? ['--within', String(Math.max(1, left))] : [];
  const only = flags.only ? ['--only', flags.only] : [];
  const args = [
    'test',
    name,
    ...within,
    ...only,
    ...(flags.full ? ['--full'] : []),
    ...(flags.fresh ? ['--fresh'] : []),
    ...(flags.keep ? ['--keep'] : []),
  ];
  process.stdout.write(
    `\n── ${name}  runs beside the other suites. Its output is in ${log} and will appear here later.\n`,
  );
  const suite = beginBeside<SuiteResult[]>(args, log, signal);
  return async () => {
    const [result] = (await suite.finish()) ?? [];
    return result ?? { name, durationMs: 0, passed: 0, failed: 1, skipped: 0 };
  };
}

/** As a suite beside others: they have the last word. */
function tell(results: SuiteResult[]): number {
  process.send!(results, () => process.disconnect());
  return EXIT.ok;
}

/** Installs what is missing where that needs no asking; else prints the exact line. Returns what is still missing. */
async function installPackages(): Promise<string[]> {
  const say = (text: string) => process.stdout.write(`${text}\n`);
  await ensurePackages(TEST_PACKAGES, say).catch(error => say(formatError(error)));
  return missingPackages(TEST_PACKAGES).map(item => item.package);
}

/** What cannot be tried here is skipped by name, with the reason. */
function skip(suite: Suite, why: string): SuiteResult {
  process.stdout.write(`\n── ${suite.name}  skipped: ${why}\n`);
  return { name: suite.name, durationMs: 0, passed: 0, failed: 0, skipped: 1 };
}

async function runSuite(suite: Suite, context: Omit<SuiteContext, 'output'>): Promise<SuiteResult> {
  process.stdout.write(`\n${paint('bold', `── ${suite.name}`)}  ${paint('dim', suite.about)}\n`);
  const begun = Date.now();
  try {
    const counts = await suite.run({ output: outputFolder(suite.name), ...context });
    return { name: suite.name, durationMs: Date.now() - begun, ...counts };
  } catch (error) {
    const why = context.signal.aborted ? 'interrupted' : error instanceof Error ? error.stack : error;
    process.stdout.write(`${suite.name}: ${why}\n`);
    return { name: suite.name, durationMs: Date.now() - begun, passed: 0, failed: 1, skipped: 0 };
  }
}

/** The last line is read by continuous integration: `N passed, N failed`. */
function summarize(results: SuiteResult[]): number {
  process.stdout.write('\n');
  for (const { name, passed, failed, skipped, durationMs, failures = [] } of results) {
    const colour = failed > 0 ? 'red' : 'green';
    const text = `${name.padEnd(10)} ${passed} passed, ${failed} failed, ${skipped} skipped`;
    process.stdout.write(`${paint(colour, text)}  ${paint('dim', duration(durationMs))}\n`);
    for (const line of failures.slice(0, MOST_NAMED)) process.stdout.write(`  ${line}\n`);
  }
  const sum = (key: keyof Counts) => results.reduce((total, result) => total + result[key], 0);
  const skipped = sum('skipped');
  process.stdout.write(
    `\n${sum('passed')} passed, ${sum('failed')} failed${skipped > 0 ? `, ${skipped} skipped` : ''}\n`,
  );
  return sum('failed') > 0 ? EXIT.failed : EXIT.ok;
}
