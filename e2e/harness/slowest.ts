/** A reporter for Node's test runner: the files that took longest. */
import { relative } from 'node:path';
import type { TestEvent } from 'node:test/reporters';
import { duration } from '../../base/duration.ts';
import { isFile } from './results.ts';

const MOST = 10;

export default async function* report(events: AsyncIterable<TestEvent>): AsyncGenerator<string> {
  const files: { file: string; ms: number }[] = [];
  for await (const { type, data } of events) {
    if (type === 'test:summary' && data.file?.endsWith('.test.ts'))
      files.push({ file: data.file, ms: data.duration_ms });
    if (type === 'test:pass' && isFile(data)) files.push({ file: data.name, ms: data.details.duration_ms });
  }
  if (files.length < 2) return;
  yield '\nThe slowest files:\n';
  for (const { file, ms } of files.sort((one, other) => other.ms - one.ms).slice(0, MOST))
    yield `${duration(ms).padStart(12)}  ${relative('.', file)}\n`;
}
