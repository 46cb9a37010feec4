/** Where the tools are that software/builder/tools.ts has borrowed for this host. */
import { existsSync } from 'node:fs';
import { homedir } from 'node:os';
import { delimiter, join } from 'node:path';

export const borrowedFolder = (): string =>
  join(process.env.XDG_CACHE_HOME || join(homedir(), '.cache'), 'kfs', 'tools');

/** Puts them first in the PATH of this process, and so of all that it starts. */
export function useBorrowed(): void {
  const folder = borrowedFolder();
  const path = process.env.PATH ?? '/usr/bin:/bin';
  if (existsSync(folder) && !path.split(delimiter).includes(folder))
    process.env.PATH = folder + delimiter + path;
}
