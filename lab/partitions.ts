/** Reads the GPT of a disk's file. */
import { open } from 'node:fs/promises';

export interface Partition {
  /** The GUID of its type, in lower case. */
  type: string;
  label: string;
  /** In bytes, like `size`. */
  start: number;
  size: number;
}

const SECTOR_SIZES = [512, 4096];
/** The header and a table of the usual 128 entries fit into this, with either size. */
const HEAD = 32 * 1024;
const ENTRY = 128;
const UNUSED = '00000000-0000-0000-0000-000000000000';

/** A disk without a GPT has none. */
export async function partitionsOf(disk: string): Promise<Partition[]> {
  await using handle = await open(disk, 'r');
  const { buffer } = await handle.read(Buffer.alloc(HEAD), 0, HEAD, 0);
  const sector = SECTOR_SIZES.find(size => buffer.toString('latin1', size, size + 8) === 'EFI PART');
  if (sector === undefined) return [];
  const bytesAt = (at: number) => Number(buffer.readBigUInt64LE(at)) * sector;
  const table = bytesAt(sector + 72);
  const spacing = Math.max(buffer.readUInt32LE(sector + 84), ENTRY);
  const count = Math.min(buffer.readUInt32LE(sector + 80), Math.floor((HEAD - table) / spacing));
  return Array.from({ length: count }, (_, index) => table + index * spacing)
    .map(at => ({
      type: guidAt(buffer, at),
      label: buffer.toString('utf16le', at + 56, at + ENTRY).split('\0')[0]!,
      start: bytesAt(at + 32),
      size: bytesAt(at + 40) + sector - bytesAt(at + 32),
    }))
    .filter(({ type }) => type !== UNUSED);
}

/** A GUID as it is written: its first three fields are little endian on disk. */
function guidAt(bytes: Buffer, at: number): string {
  const hex = (from: number, to: number) => bytes.toString('hex', at + from, at + to);
  const swapped = (from: number, to: number) =>
    Buffer.from(bytes.subarray(at + from, at + to))
      .reverse()
      .toString('hex');
  return [swapped(0, 4), swapped(4, 6), swapped(6, 8), hex(8, 10), hex(10, 16)].join('-');
}
