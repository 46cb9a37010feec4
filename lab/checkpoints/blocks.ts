/**
 * Pieces of files, each kept once under the digest of what is in it: states that have much in common share it. A
 * piece is compressed, and has its name when it is whole.
 */
import { createCipheriv, hash, randomBytes } from 'node:crypto';
import { mkdir, readdir, readFile, rename, rm, stat, statfs, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { constants, zstdCompress, zstdDecompress } from 'node:zlib';
import { KfsError } from '../../base/errors.ts';

const compress = promisify(zstdCompress);
const decompress = promisify(zstdDecompress);
const FAST = { params: { [constants.ZSTD_c_compressionLevel]: 1 } };
/** After so many new bytes, it looks whether the disk is full. */
const LOOK_AGAIN = 64 * 2 ** 20;
/** Always the same, so that equal pieces get equal digests. Neither these nor their key leave the process. */
const NONCE = Buffer.alloc(12);

export class Blocks {
  readonly #dir: string;
  readonly #spare: number;
  #known = new Set<string>();
  #unseen = LOOK_AGAIN;
  /** Names by the quick digests of the pieces that this object has met. */
  readonly #met = new Map<string, string>();
  readonly #key = randomBytes(16);

  private constructor(dir: string, spare: number) {
    this.#dir = dir;
    this.#spare = spare;
  }

  /** `spare`: bytes that stay free on the disk, whatever is still to be kept. */
  static async open(dir: string, spare = 0): Promise<Blocks> {
    const blocks = new Blocks(dir, spare);
    await mkdir(dir, { recursive: true, mode: 0o700 });
    blocks.#known = new Set((await readdir(dir)).filter(name => !name.startsWith('.')));
    return blocks;
  }

  /** Keeps what is in `bytes`, which may be written over afterwards; resolves with its name. */
  async put(bytes: Buffer): Promise<string> {
    const name = this.#nameOf(bytes);
    if (this.#known.has(name)) return name;
    await this.#leaveRoom(bytes.length);
    this.#known.add(name);
    const draft = join(this.#dir, `.${name}.${randomBytes(4).toString('hex')}`);
    try {
      await writeFile(draft, await compress(bytes, FAST), { mode: 0o600 });
      await rename(draft, join(this.#dir, name));
    } catch (error) {
      this.#known.delete(name);
      await rm(draft, { force: true });
      throw error;
    }
    return name;
  }

  /**
   * A save reads each disk a second time while the machines stand still, and nearly all pieces are the same then. GMAC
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

  /** Throws when it is gone, or is not what its name says. */
  async get(name: string): Promise<Buffer> {
    const bytes = await decompress(await readFile(join(this.#dir, name)));
    if (hash('sha256', bytes) === name) return bytes;
    throw new Error(`the part ${name} of a saved lab is damaged`);
  }

  /** Removes all others, and what a save that was killed has left. */
  async retain(names: Set<string>): Promise<void> {
    for (const name of await readdir(this.#dir)) {
      if (names.has(name)) continue;
      await rm(join(this.#dir, name), { force: true });
      this.#known.delete(name);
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
