/** Fills a folder of the cache from a publisher. Every file is compared with a digest before it's used. */
import { chmod, rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { KfsError } from '../../base/errors.ts';
import { replaceFile } from '../../base/replace-file.ts';
import { type Cached, cached } from '../builder/cache.ts';
import { download, downloadText, Unavailable, WrongDigest } from '../download.ts';
import { formatSums, type Sums } from '../sums.ts';
import { type Publisher, publishers } from './address.ts';
import { EMPTY, FETCHED, listName, parseList, publishedName, publishedSums } from './list.ts';

export interface Wanted extends Omit<Cached, 'make' | 'space' | 'fresh'> {
  /** For the progress. */
  phase: string;
  /** The book's pins. Default: the digests that a publisher has listed for this folder. */
  sums?: Sums;
}

/** Addresses that didn't answer, so that each further component doesn't wait for them again. */
const silent = new Set<string>();

/** The publisher responds, but has nothing that this checkout can use. */
class NotOffered extends Error {}

/** False if the caller must build it. Throws for a wrong digest. */
export async function fetchPublished(wanted: Wanted, from = publishers()): Promise<boolean> {
  const reasons = new Set<string>();
  for (const publisher of from.filter(({ address }) => !silent.has(address))) {
    const make = async (draft: string) =>
      fetchAll(publisher.address, await digestsFor(wanted, publisher), draft, wanted);
    try {
      await cached({ ...wanted, space: 2 ** 30, make });
      return true;
    } catch (error) {
      if (!(error instanceof Unavailable || error instanceof NotOffered)) throw error;
      if (error instanceof Unavailable && error.status === undefined) silent.add(publisher.address);
      reasons.add(error.message);
    }
  }
  const text = `building ${wanted.what}, because ${[...reasons].join(', and ')}`;
  if (reasons.size > 0) wanted.report?.({ phase: 'fetch', done: 1, total: 1, text });
  return false;
}

/** The checkout's digests come first. A release's list never replaces them, and never stands in for missing pins. */
async function digestsFor(wanted: Wanted, publisher: Publisher): Promise<Sums> {
  const own = wanted.sums ?? (await publishedSums(wanted.path));
  const needsList = Object.keys(own).length === 0;
  if (needsList && (wanted.sums || !publisher.isTrusted))
    throw new NotOffered('this checkout has no digests for it');
  if (!publisher.repository) return own;
  // Asked even for pinned files: another kind of forge may answer any address with a page, which would be a wrong digest.
  const listed = await listOf(wanted, publisher);
  if (Object.keys(listed).length === 0)
    throw new NotOffered(`${publisher.repository} hasn't published this build`);
  return needsList ? listed : own;
}

async function listOf({ path, signal }: Wanted, { address }: Publisher): Promise<Sums> {
  try {
    return parseList(await downloadText(`${address}/${listName(path)}`, { signal }), path);
  } catch (error) {
    if (error instanceof Unavailable && error.status === 404) return {};
    throw error;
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
    if (digest === EMPTY) replaceFile(join(folder, name), '');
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
