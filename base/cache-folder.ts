/** Where builds and borrowed tools are kept. */
import { homedir } from 'node:os';
import { join } from 'node:path';

/** `$XDG_CACHE_HOME/kfs` or `~/.cache/kfs`, or a folder below it. */
export function cacheFolder(...parts: string[]): string {
  return join(process.env.XDG_CACHE_HOME || join(homedir(), '.cache'), 'kfs', ...parts);
}
