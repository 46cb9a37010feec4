/** Replaces a file atomically: after a crash or a power failure, it has the former contents or the new ones. */
import { closeSync, fsyncSync, mkdirSync, openSync, realpathSync } from 'node:fs';
import { dirname } from 'node:path';
import writeFileAtomic from 'write-file-atomic';

/**
 * A symbolic link stays, and its target is replaced. Other hard links keep the former contents. Without `mode`, an
 * existing file keeps its own. Missing directories are created, and are private if the file is.
 */
export function replaceFile(file: string, contents: string | Buffer, mode?: number): void {
  const isPrivate = mode !== undefined && (mode & 0o077) === 0;
  mkdirSync(dirname(file), { recursive: true, mode: isPrivate ? 0o700 : 0o777 });
  writeFileAtomic.sync(file, contents, mode === undefined ? {} : { mode });
  flush(dirname(realpathSync(file)));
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
