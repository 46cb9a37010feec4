/** A process whose number was written to a file. After a crash, another process may have that number. */
import { readFileSync } from 'node:fs';

/** The number, if that process still runs with all these arguments. */
export function notedPid(file: string, expected: string[]): number | undefined {
  try {
    const pid = Number(readFileSync(file, 'utf8'));
    const words = readFileSync(`/proc/${pid}/cmdline`, 'utf8').split('\0');
    return expected.every(word => words.includes(word)) ? pid : undefined;
  } catch {
    return undefined;
  }
}
