/** Runs `kfs run` as a reader would type it and counts the steps from its JUnit report. */
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { CHECKOUT } from '../../runner/state.ts';
import {
  type Counts,
  failure,
  NOTHING,
  type Outcome,
  runCommand,
  sumOf,
  withFailures,
} from '../harness/suite.ts';

const KFS = join(CHECKOUT, 'kfs');

/** Each step on each of its machines is a test, unless it was restored. A run that runs nothing has failed. */
export async function runBook(state: string, args: string[], signal: AbortSignal): Promise<Outcome> {
  process.stdout.write(`\n$ kfs run ${args.join(' ')}\n`);
  const report = join(state, 'junit.xml');
  rmSync(report, { force: true });
  const status = await runCommand(KFS, ['--state', state, 'run', ...args, '--junit', report], signal);
  const text = existsSync(report) ? readFileSync(report, 'utf8') : '';
  const count = (what: string) =>
    Number(text.match(new RegExp(`<testsuites [^>]*\\b${what}="(\\d+)"`))?.[1] ?? 0);
  const failures = [
    ...text.matchAll(/<testcase name="([^"]*)"[^>]*>\s*<failure [^>]*message="([^"]*)"/g),
  ].map(([, cell, reason]) =>
    `${cell}: ${reason}`.replace(/&#(\d+);/g, (_, code) => String.fromCharCode(code)),
  );
  const passed = count('tests') - count('failures') - count('skipped');
  if (failures.length === 0 && (status !== 0 || count('tests') === 0))
    failures.push(`kfs run ${args.join(' ')} ended with status ${status} after ${passed} steps`);
  return withFailures({ ...NOTHING, passed }, failures);
}

/** The first step that the last run of the book did not restore; undefined when it restored all. */
export function firstRun(state: string): string | undefined {
  return /<testcase [^>]*\bclassname="([^"]+)"/.exec(readFileSync(join(state, 'junit.xml'), 'utf8'))?.[1];
}

/** Runs another command of `kfs` on a state directory; resolves with its exit status. */
export function kfs(state: string, args: string[], signal: AbortSignal): Promise<number> {
  process.stdout.write(`\n$ kfs ${args.join(' ')}\n`);
  return runCommand(KFS, ['--state', state, ...args], signal);
}

/** A command of `kfs` that is a test of its own. */
export async function succeeds(state: string, args: string[], signal: AbortSignal): Promise<Outcome> {
  const status = await kfs(state, args, signal);
  return status === 0 ? oneTest(true) : failure(`kfs ${args.join(' ')} ended with status ${status}`);
}

export const oneTest = (good: boolean): Counts => ({
  passed: Number(good),
  failed: Number(!good),
});

/** One after another, up to the first in which something fails. */
export async function untilFailure(steps: (() => Promise<Counts>)[]): Promise<Counts> {
  const counts: Counts[] = [];
  for (const step of steps) {
    counts.push(await step());
    if (sumOf(...counts).failed > 0) break;
  }
  return sumOf(...counts);
}
