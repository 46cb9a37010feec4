/**
 * The blocks of all checkpoints. Each is compressed and stored once, under the SHA-256 of its contents, so checkpoints
 * share what they have in common.
 */
import { createCipheriv, hash, randomBytes } from 'node:crypto';
import { closeSync, openSync, readSync } from 'node:fs';
import { open, readdir, readFile, rename, rm, stat, statfs, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { constants, crc32, zstdCompress, zstdDecompress } from 'node:zlib';
import { KfsError } from '../../base/errors.ts';
import { flush } from '../../base/replace-file.ts';

const compress = promisify(zstdCompress);
const decompress = promisify(zstdDecompress);
/** A disk's changes are scattered. Smaller blocks store less data twice, and larger ones make fewer files. */
export const BLOCK = 256 * 1024;
/** By default, zlib goes to the thread pool and back for every 16 KiB. */
const IN_ONE_CALL = { chunkSize: BLOCK + 1024 };
const FAST = { ...IN_ONE_CALL, params: { [constants.ZSTD_c_compressionLevel]: 1 } };
/** After so many new bytes, it looks whether the disk is full. */
const LOOK_AGAIN = 64 * 2 ** 20;
/** Always the same, so that equal blocks get equal digests. Neither these nor their key leave the process. */
const NONCE = Buffer.alloc(12);

/** The file system commits concurrent flushes together. */
const FLUSH_AT_ONCE = 16;

const TRAILER = 12;

/**
 * A block's file ends with a checksum of its name and its compressed bytes, in a frame that zstd skips. A save checks
 * every block that it reuses, and would take more than twice as long if it had to decompress them.
 */
function trailerOf(name: string, compressed: Buffer): Buffer {
  const frame = Buffer.alloc(TRAILER);
  frame.writeUInt32LE(0x184d2a50, 0); // the magic number of a skippable frame
  frame.writeUInt32LE(4, 4); // the length of its contents
  frame.writeUInt32LE(crc32(compressed, crc32(name)), 8);
  return frame;
}

/** A block is missing, or its contents don't match its name. */
export class DamagedBlock extends Error {
  readonly block: string;

  constructor(block: string) {
    super(`the block ${block} is missing or damaged`);
    this.block = block;
  }
}

export class Blocks {
  readonly #dir: string;
  readonly #spare: number;
  /** Blocks that this object has checked or written. Each is read only once in a save. */
  readonly #stored = new Map<string, Promise<void>>();
  readonly #unflushed = new Set<string>();
  /** Has room for any block's file, so that checking one allocates nothing. */
  readonly #scratch = Buffer.alloc(2 * BLOCK);
  #unseen = LOOK_AGAIN;
  /** Names by the quick digests of the blocks that this object has met. */
  readonly #met = new Map<string, string>();
  readonly #key = randomBytes(16);

  /** `dir` exists. `spare`: bytes that stay free on the disk, even if a save fails for it. */
  constructor(dir: string, spare: number) {
    this.#dir = dir;
    this.#spare = spare;
  }

  /** Stores `bytes` and resolves with the block's name. The caller may reuse the buffer afterward. */
  async put(bytes: Buffer): Promise<string> {
    const name = this.#nameOf(bytes);
    if (!this.#stored.has(name)) this.#stored.set(name, this.#store(name, bytes));
    await this.#stored.get(name);
    return name;
  }

  /** A file of this name may be damaged. Writing it again also repairs the older checkpoints that use it. */
  async #store(name: string, bytes: Buffer): Promise<void> {
    if (this.#isIntact(name)) return;
    await this.#leaveRoom(bytes.length);
    // replaceFile would flush each block at once, while the machines are paused.
    const draft = join(this.#dir, `.${name}.draft`);
    const compressed = await compress(bytes, FAST);
    await writeFile(draft, Buffer.concat([compressed, trailerOf(name, compressed)]), { mode: 0o600 });
    await rename(draft, join(this.#dir, name));
    this.#unflushed.add(name);
  }

  /** A block of an older version has no trailer and was never flushed, so it's written again. */
  #isIntact(name: string): boolean {
    let descriptor: number | undefined;
    try {
      descriptor = openSync(join(this.#dir, name), 'r');
      const file = this.#scratch.subarray(0, readSync(descriptor, this.#scratch));
      return file.subarray(-TRAILER).equals(trailerOf(name, file.subarray(0, -TRAILER)));
    } catch {
      return false;
    } finally {
      if (descriptor !== undefined) closeSync(descriptor);
    }
  }

  /** Writes the new blocks to the disk. Only then may a checkpoint refer to them. */
  async flush(): Promise<void> {
    const names = this.#unflushed.values();
    const work = async () => {
      for (const name of names) {
        await using file = await open(join(this.#dir, name));
        await file.datasync();
      }
    };
    await Promise.all(Array.from({ length: FLUSH_AT_ONCE }, work));
    this.#unflushed.clear();
    flush(this.#dir);
  }

  /**
   * A save reads each disk a second time while the machines stand still, and nearly all blocks are the same then. GMAC
   * recognizes them many times faster than SHA-256 on processors without instructions for the latter.
   */
  #nameOf(bytes: Buffer): string {
    const mac = createCipheriv('aes-128-gcm', this.#key, NONCE).setAAD(bytes);
    mac.final();
    const quick = mac.getAuthTag().toString('latin1');
    const name = this.#met.get(quick) ?? hash('sha256', bytes);
    this.#met.set(quick, name);
    return name;
  }

  async #leaveRoom(more: number): Promise<void> {
    this.#unseen += more;
    if (this.#unseen < LOOK_AGAIN) return;
    this.#unseen = 0;
    const { bavail, bsize } = await statfs(this.#dir);
    if (bavail * bsize >= this.#spare) return;
    throw new KfsError('disk-full', `the disk with ${this.#dir} is almost full`, {
      next: 'free some space there, or set XDG_CACHE_HOME to a directory on a larger disk',
    });
  }

  /** Removes a damaged block, and throws `DamagedBlock`. */
  async get(name: string): Promise<Buffer> {
    const bytes = await this.#read(name);
    if (bytes && hash('sha256', bytes) === name) return bytes;
    await rm(join(this.#dir, name), { force: true });
    throw new DamagedBlock(name);
  }

  /** Undefined if the file is missing or unusable. Errors that say nothing about its contents are thrown. */
  async #read(name: string): Promise<Buffer | undefined> {
    try {
      return await decompress(await readFile(join(this.#dir, name)), IN_ONE_CALL);
    } catch (error) {
      const { syscall, code } = error as NodeJS.ErrnoException;
      if (syscall && code !== 'ENOENT' && code !== 'EIO') throw error;
      return undefined;
    }
  }

  /** Removes all others, and what a save that was killed has left. */
  async retain(names: Set<string>): Promise<void> {
    for (const name of await readdir(this.#dir)) {
      if (names.has(name)) continue;
      await rm(join(this.#dir, name), { force: true });
      this.#stored.delete(name);
    }
  }

  /** Bytes that they take on the disk, by name. */
  async sizes(): Promise<Map<string, number>> {
    const sizes = new Map<string, number>();
    for (const name of await readdir(this.#dir)) {
      sizes.set(name, (await stat(join(this.#dir, name))).blocks * 512);
    }
    return sizes;
  }
}
