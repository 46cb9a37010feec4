/** Replaces a file atomically: after a crash or a power failure, it has the former contents or the new ones. */
import {
  chmodSync,
  closeSync,
  fsyncSync,
  mkdirSync,
  openSync,
  realpathSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { dirname } from 'node:path';
import writeFileAtomic from 'write-file-atomic';
import { KfsError } from './errors.ts';

/**
 * A symbolic link stays, and its target is replaced. Other hard links keep the former contents. Without `mode`, an
 * existing file keeps its own. Missing directories are created, and are private if the file is. Without `isFlushed`,
 * a power failure may empty the file, which is only right for one that a command can write again.
 */
export function replaceFile(
  file: string,
  contents: string | Buffer,
  mode?: number,
  { isFlushed = true } = {},
): void {
  const found = statSync(file, { throwIfNoEntry: false });
  // As root, the rename would replace /dev/null itself.
  if (found && !found.isFile() && !found.isDirectory())
    throw new KfsError('usage', `${file} is a device or a pipe`, { next: 'name a regular file' });
  const isPrivate = mode !== undefined && (mode & 0o077) === 0;
  mkdirSync(dirname(file), { recursive: true, mode: isPrivate ? 0o700 : 0o777 });
  // The library ignores a short write, which a nearly full disk causes. So it only gets to flush and rename the draft.
  const fill = (draft: string) => {
    chmodSync(draft, statSync(draft).mode | 0o200);
    try {
      writeFileSync(draft, contents);
    } catch (error) {
      throw Object.assign(error as Error, { path: file });
    }
  };
  writeFileAtomic.sync(file, '', { mode, fsync: isFlushed, tmpfileCreated: fill });
  if (isFlushed) flush(dirname(realpathSync(file)));
}

/** Writes a file, or the entries of a directory, to the disk. A rename lasts only once its directory is flushed. */
export function flush(path: string): void {
  const descriptor = openSync(path, 'r');
  try {
    fsyncSync(descriptor);
  } finally {
    closeSync(descriptor);
  }
}
