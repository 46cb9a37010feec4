import { once } from 'node:events';
import { createInterface } from 'node:readline';
import type { Readable } from 'node:stream';

/** The line with which a program that keeps running says that it's ready. Rejects if its output ends first. */
export async function firstLine(output: Readable): Promise<string> {
  const lines = createInterface(output);
  const [line] = await Promise.race([once(lines, 'line'), once(lines, 'close')]);
  if (line === undefined) throw new Error('the program has ended before it was ready');
  return line;
}
