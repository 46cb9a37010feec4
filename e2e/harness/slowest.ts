/** Node's reporter `spec`, and then the files that took longest. With a third reporter, Node would warn of a leak. */
import { relative } from 'node:path';
import { Readable } from 'node:stream';
import { spec, type TestEvent } from 'node:test/reporters';
import { duration } from '../../base/duration.ts';
import { isFile } from './results.ts';

const MOST = 10;

export default async function* report(events: AsyncIterable<TestEvent>): AsyncGenerator<string> {
  const files: { file: string; ms: number }[] = [];
  const note = ({ type, data }: TestEvent) => {
    if (type === 'test:summary' && data.file?.endsWith('.test.ts'))
      files.push({ file: data.file, ms: data.duration_ms });
    if (type === 'test:pass' && isFile(data)) files.push({ file: data.name, ms: data.details.duration_ms });
  };
  yield* Readable.from(events).on('data', note).pipe(new spec());
  if (files.length < 2) return;
  yield '\nThe slowest files:\n';
  for (const { file, ms } of files.sort((one, other) => other.ms - one.ms).slice(0, MOST))
    yield `${duration(ms).padStart(12)}  ${relative('.', file)}\n`;
}
