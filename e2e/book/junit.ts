/** Reads the JUnit report of `kfs run`. */
import { NOTHING, type Outcome, withFailures } from '../harness/suite.ts';

/** Each step on each of its machines is a test, unless it was restored. A run that runs nothing has failed. */
export function stepsIn(report: string, command: string, status: number): Outcome {
  const count = (what: string) =>
    Number(report.match(new RegExp(`<testsuites [^>]*\\b${what}="(\\d+)"`))?.[1] ?? 0);
  const failures = [
    ...report.matchAll(/<testcase name="([^"]*)"[^>]*>\s*<failure [^>]*message="([^"]*)"/g),
  ].map(([, cell, reason]) =>
    `${cell}: ${reason}`.replace(/&#(\d+);/g, (_, code) => String.fromCharCode(code)),
  );
  const passed = count('tests') - count('failures') - count('skipped');
  if (failures.length === 0 && (status !== 0 || count('tests') === 0))
    failures.push(`${command} ended with status ${status} after ${passed} steps`);
  return withFailures({ ...NOTHING, passed }, failures);
}

/** The first step that the run did not restore; undefined when it restored all. */
export const firstRun = (report: string): string | undefined =>
  /<testcase [^>]*\bclassname="([^"]+)"/.exec(report)?.[1];
