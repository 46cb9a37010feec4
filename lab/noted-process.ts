/** A process whose number was written to a file. After a crash, another process may have that number. */
import { textOf } from './machine/proc.ts';

/** The number, if that process still runs with all these arguments. */
export function notedPid(file: string, expected: string[]): number | undefined {
  const pid = Number(textOf(file));
  const words = textOf(`/proc/${pid}/cmdline`).split('\0');
  return expected.every(word => words.includes(word)) ? pid : undefined;
}
