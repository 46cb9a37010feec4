/** The file that `kfs image usb` and `kfs image report` write, and whether it may be replaced. */
import { existsSync, realpathSync, statSync } from 'node:fs';
import { open } from 'node:fs/promises';
import { KfsError } from '../../base/errors.ts';

/** A stick's partition table names its partition KFS-STICK or KFS-REPORT. */
const NAME = Buffer.from('KFS-', 'utf16le');
const TABLE_BYTES = 34 * 512;

/** Follows a link. Only a stick's image or an empty file is replaced, so that a mistyped name costs nobody a disk image. */
export async function stickTarget(named: string): Promise<string> {
  if (!existsSync(named) || !statSync(named).isFile()) return named;
  await using handle = await open(named);
  const { buffer, bytesRead } = await handle.read(Buffer.alloc(TABLE_BYTES), 0, TABLE_BYTES, 0);
  if (bytesRead === 0 || buffer.includes(NAME)) return realpathSync(named);
  throw new KfsError('refused', `${named} exists, and isn't the image of a stick that kfs has made`, {
    next: 'move it away, or name another file with --out',
  });
}
