/** Where the tools are that software/builder/tools.ts has borrowed for this host. */
import { existsSync } from 'node:fs';
import { delimiter } from 'node:path';
import { cacheFolder } from './cache-folder.ts';

export const borrowedFolder = (): string => cacheFolder('tools');

/** Puts them first in the PATH of this process, and so of all that it starts. */
export function useBorrowed(): void {
  const folder = borrowedFolder();
  const path = process.env.PATH ?? '/usr/bin:/bin';
  if (existsSync(folder) && !path.split(delimiter).includes(folder))
    process.env.PATH = folder + delimiter + path;
}
