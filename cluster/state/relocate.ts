/** A state that comes back in another folder than the one it is of: its scripts and settings name that one. */
import { readFile, stat, utimes, writeFile } from 'node:fs/promises';
import { filesAt } from '../../lab/disks.ts';

/** Scripts and settings are small; images of disks hold nothing of the workstation's folders. */
const LARGEST = 2 ** 20;
/** `/kfs` is neither the end of `/etc/kfs` nor the beginning of `/kfs-2`. */
const whole = (pattern: string): RegExp => new RegExp(`(?<!\\w)(?:${pattern})(?![\\w.-])`, 'g');

/** As latin1, every byte of a file that is no text stays what it is. */
const asBytes = (folder: string): string => Buffer.from(folder).toString('latin1');

/** What happened stays as it was recorded. A transcript must also keep the length that its timing and digest state. */
const HISTORY = /\/(journal|transcripts)\/[^/]+\.(sqlite(-\w+)?|raw|timing)$/;

/** In every small text file at or below `paths`, each folder of `moves` becomes its value. One may be inside another. */
export async function relocate(paths: string[], moves: Record<string, string>): Promise<void> {
  if (Object.entries(moves).every(([from, to]) => from === to)) return;
  const places = new Map(Object.entries(moves).map(([from, to]) => [asBytes(from), asBytes(to)]));
  const longestFirst = [...places.keys()].sort((one, other) => other.length - one.length);
  const folders = whole(longestFirst.map(RegExp.escape).join('|'));
  for (const file of (await Promise.all(paths.map(filesAt))).flat()) {
    if (HISTORY.test(file)) continue;
    const { size, atime, mtime } = await stat(file);
    const text = size > LARGEST ? '' : await readFile(file, 'latin1');
    const moved = text.replace(folders, folder => places.get(folder)!);
    // In a binary file, a path of another length would shift everything after it.
    if (moved === text || text.includes('\0')) continue;
    await writeFile(file, moved, 'latin1');
    await utimes(file, atime, mtime);
  }
}
