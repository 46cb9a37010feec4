/** Fills a folder of the cache from a publisher. Only digests of this checkout count, so the server needs no trust. */
import { existsSync } from 'node:fs';
import { chmod, rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { KfsError } from '../../base/errors.ts';
import { replaceFile } from '../../base/replace-file.ts';
import { type Cached, cached } from '../builder/cache.ts';
import { download, Unavailable, WrongDigest } from '../download.ts';
import { formatSums, type Sums } from '../sums.ts';
import { releasesAddress } from './address.ts';
import { FETCHED, publishedName, publishedSums } from './list.ts';

export interface Wanted extends Omit<Cached, 'make' | 'space' | 'fresh'> {
  /** For the progress. */
  phase: string;
  /** Default: those that the publisher has pinned for this folder. */
  sums?: Sums;
}

/** Addresses that didn't answer, so that each further component doesn't wait for them again. */
const silent = new Set<string>();

/** False if the caller must build it. Throws for a wrong digest. */
export async function fetchPublished(wanted: Wanted): Promise<boolean> {
  const address = releasesAddress();
  if (!address || silent.has(address)) return false;
  const instead = (why: string) => {
    wanted.report?.({ phase: 'fetch', done: 1, total: 1, text: `building ${wanted.what}, because ${why}` });
    return false;
  };
  const sums = wanted.sums ?? (await publishedSums(wanted.path));
  if (Object.keys(sums).length === 0)
    return !existsSync(wanted.path) && instead('this checkout has no digests for it');
  try {
    await cached({ ...wanted, space: 2 ** 30, make: draft => fetchAll(address, sums, draft, wanted) });
    return true;
  } catch (error) {
    if (!(error instanceof Unavailable)) throw error;
    if (error.status === undefined) silent.add(address);
    return instead(error.message);
  }
}

async function fetchAll(address: string, sums: Sums, draft: string, wanted: Wanted): Promise<void> {
  const { path, what, phase, report, signal } = wanted;
  // Unlike the draft, this folder outlives an interruption.
  const folder = `${path}.downloads`;
  const files = Object.entries(sums);
  for (const [index, [name, digest]] of files.entries()) {
    const onBytes = (done: number, total: number) => {
      const share = (index + (total > 0 ? Math.min(done / total, 0.99) : 0)) / files.length;
      report?.({ phase, done: share * 100, total: 100, text: `fetching ${name}` });
    };
    try {
      await download(`${address}/${publishedName(name, digest)}`, digest, join(folder, name), {
        signal,
        onBytes,
      });
    } catch (error) {
      if (!(error instanceof WrongDigest)) throw error;
      await rm(folder, { recursive: true });
      throw new KfsError('software-invalid', `${name} of ${what} is refused: ${error.message}`, {
        next: 'tell the publisher, and build from source meanwhile: export KFS_RELEASES=none',
      });
    }
    await chmod(join(folder, name), 0o755);
  }
  if (!sums.SHA256SUMS) replaceFile(join(folder, 'SHA256SUMS'), formatSums(sums));
  replaceFile(join(folder, FETCHED), `${address}\n`);
  await rename(folder, draft);
  report?.({ phase, done: 100, total: 100, text: `fetched ${what}` });
}
