/** The commands of `kfs`, for the appendix. The command line describes itself, in a process of its own. */
import { join } from 'node:path';
import { execa } from 'execa';

export interface CommandEntry {
  /** `kfs plan init`. */
  name: string;
  usage: string;
  description: string;
  /** Arguments, then options. */
  parameters: { term: string; text: string }[];
  /** The rest of its help, with the line breaks of a terminal. */
  notes: string;
}

export async function readCommands(checkout: string): Promise<CommandEntry[]> {
  const { stdout } = await execa(process.execPath, [join(checkout, 'cli', 'reference.ts')], {
    cwd: checkout,
  });
  return JSON.parse(stdout) as CommandEntry[];
}
