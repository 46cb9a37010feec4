/** A reporter for Node's test runner: a line of JSON for each result. A test that is skipped or doesn't end has failed. */
import { relative } from 'node:path';
import type { TestEvent } from 'node:test/reporters';
import { z } from 'zod';
import type { Outcome } from './suite.ts';

/** `true` for a test that has passed, or the line that names a failure. */
const resultSchema = z.union([z.literal(true), z.string()]);

/** A test that belongs to a slower suite names the command that runs it as its reason to be skipped. */
const IN_ANOTHER_SUITE = /kfs test/;

export default async function* report(events: AsyncIterable<TestEvent>): AsyncGenerator<string> {
  for await (const event of events)
    for (const result of resultsIn(event)) yield `${JSON.stringify(result)}\n`;
}

function resultsIn({ type, data }: TestEvent): z.infer<typeof resultSchema>[] {
  if (type === 'test:interrupted') return data.tests.map(test => `${place(test)}: didn't end`);
  if (type === 'test:fail') {
    const { error } = data.details;
    const isOfSubtests = 'failureType' in error && error.failureType === 'subtestsFailed';
    return isOfSubtests ? [] : [`${place(data)}: ${firstLine(error.message)}`];
  }
  if (type !== 'test:pass') return [];
  const why = data.skip || data.todo;
  if (!why) return data.details.type === 'suite' || isFile(data) ? [] : [true];
  if (why === true) return [`${place(data)}: didn't run`];
  return IN_ANOTHER_SUITE.test(why) ? [] : [`${place(data)}: didn't run: ${why}`];
}

/** A file that shares a process, or fails as a whole, is a test with the name of the file. */
export const isFile = ({ name }: { name: string }): boolean => /^\S+\.test\.ts$/.test(name);

function place({ file = '', name }: { file?: string; name: string }): string {
  const path = relative('.', file);
  return path === name || isFile({ name }) ? name : `${path}: ${firstLine(name)}`;
}

const firstLine = (text: string): string => text.split('\n')[0]!;

/** Counts what the reporter wrote. `status` is that of the test runner. */
export function resultsOf(report: string, status: number): Outcome {
  const results = report
    .split('\n')
    .filter(Boolean)
    .map(line => resultSchema.parse(JSON.parse(line)));
  const failures = results.filter(result => result !== true);
  const passed = results.length - failures.length;
  if (status !== 0 && failures.length === 0) failures.push(`the test runner ended with status ${status}`);
  return { passed, failed: failures.length, failures };
}
