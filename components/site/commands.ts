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

/** Empty if no page shows them, because loading every command takes a second. */
export async function commandsFor(sources: string[], checkout: string): Promise<CommandEntry[]> {
  if (!sources.some(source => source.includes('<Commands'))) return [];
  const { stdout } = await execa(process.execPath, [join(checkout, 'cli', 'reference.ts')], {
    cwd: checkout,
  });
  return JSON.parse(stdout) as CommandEntry[];
}
