/** A suite of the project's own tests: what it is, how it runs, what it counted. */
import { mkdirSync, rmSync } from 'node:fs';
import { constants } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { execa } from 'execa';
import type { HostPackage } from '../../base/host-packages.ts';
import { CHECKOUT } from '../../runner/state.ts';

export interface Outcome {
  passed: number;
  failed: number;
  /** What has failed, a line each, where the suite can tell. */
  failures?: string[];
}

export interface Part {
  name: string;
  /** What it proves, in a line. */
  about: string;
  /** About how long it takes on two cores. Its time limit follows from this. */
  minutes?: number;
  /** Debian packages without which it cannot run at all. */
  needs?: HostPackage[];
  /** Whether it has tests that `--only` selects with this text. A suite without this function has none. */
  matches?(filter: string): boolean;
  run(context: SuiteContext): Promise<Outcome>;
}

export interface Suite extends Part {
  /** The command that runs it: `npm test`, `npm run test:lab`, `npm run test:book`, or only `npm run test:full`. */
  scope: 'quick' | 'lab' | 'book' | 'full';
  /** The names of its parts, if it has several. */
  parts?: string[];
  /** Wants one processor, and runs beside those that follow it where there is another. */
  beside?: boolean;
  /** It tests the last commit, and not the working files. */
  clones?: boolean;
}

export interface SuiteContext {
  /** A directory of this suite's own for reports, emptied before it runs. */
  output: string;
  signal: AbortSignal;
  /** Only files whose path contains this. */
  filter?: string;
  /** Slow proofs are asked for. */
  full?: boolean;
  /** No saved chapter is restored. */
  fresh?: boolean;
  /** The lab in which the book has run stays, for a person to look at. */
  keep?: boolean;
  /** The state directory of such a lab, in which the suite continues with the trial that has failed. */
  continue?: string;
}

export const NOTHING: Outcome = { passed: 0, failed: 0 };
export const PASSED: Outcome = { passed: 1, failed: 0 };

/** Adds a failed test for each line. */
export const withFailures = (outcome: Outcome, lines: string[]): Outcome => ({
  ...outcome,
  failed: outcome.failed + lines.length,
  failures: [...lines, ...(outcome.failures ?? [])],
});

export const failure = (cause: string): Outcome => withFailures(NOTHING, [cause]);

export const sumOf = (...all: Outcome[]): Outcome => ({
  passed: all.reduce((total, { passed }) => total + passed, 0),
  failed: all.reduce((total, { failed }) => total + failed, 0),
  failures: all.flatMap(({ failures = [] }) => failures),
});

/** Where reports and pictures of a test run are kept. */
export const outputFolder = (name: string): string => {
  const folder = join(CHECKOUT, 'test-results', name);
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  return folder;
};

/** A program of node_modules/.bin. */
export const tool = (name: string): string => join(CHECKOUT, 'node_modules', '.bin', name);

/** Runs a command in the checkout with its output on ours; resolves with the exit status, 128 + n for a signal. */
export async function runCommand(
  command: string,
  args: string[],
  signal: AbortSignal,
  environment: Record<string, string> = {},
): Promise<number> {
  // The pinned Node comes first, because the system's own may be too old for the tools. Only root's PATH has sbin.
  const PATH = `${dirname(process.execPath)}:${join(CHECKOUT, 'node_modules', '.bin')}:${process.env.PATH ?? ''}:/usr/sbin`;
  const result = await execa(command, args, {
    cwd: CHECKOUT,
    env: { PATH, ASTRO_TELEMETRY_DISABLED: '1', ...environment },
    stdio: ['ignore', 'inherit', 'inherit'],
    cancelSignal: signal,
    forceKillAfterDelay: 60_000,
    // At Ctrl-C, the suite ends its commands itself, and then removes its lab.
    cleanup: false,
    reject: false,
  });
  if (result.signal) return 128 + constants.signals[result.signal];
  if (result.exitCode === undefined) throw result;
  return result.exitCode;
}

/** Each command is a test of its own. */
export async function countCommands(commands: [string, string[]][], context: SuiteContext): Promise<Outcome> {
  const failures: string[] = [];
  for (const [command, args] of commands) {
    const status = await runCommand(command, args, context.signal);
    if (status !== 0) failures.push(`${[basename(command), ...args].join(' ')} ended with status ${status}`);
  }
  return withFailures({ ...NOTHING, passed: commands.length - failures.length }, failures);
}
