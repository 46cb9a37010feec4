/** Reads Debian's archive without apt: the key proves `InRelease`, which proves the index, which proves each package. */
import { mkdtempDisposable, readFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { KfsError } from '../../base/errors.ts';
import { type DebianMirror, proxyOf } from '../builder/mirror.ts';
import { download, downloadText, Unavailable } from '../download.ts';
import { type DebianPackage, field, parseIndex } from './package-index.ts';
import { unxz } from './unpack.ts';

/** "Debian Archive Automatic Signing Key (13/trixie)", from the package debian-archive-keyring. */
const KEY = join(import.meta.dirname, 'archive-key.asc');
const INDEX = 'main/binary-amd64/Packages.xz';

export const OTHER_MIRROR = 'name another mirror of Debian in KFS_DEBIAN_MIRROR';

/** The signed description of a suite. Undefined if the archive has dropped the suite, or has let it expire. */
export async function releaseOf(
  mirror: DebianMirror,
  suite: string,
  signal?: AbortSignal,
): Promise<string | undefined> {
  const url = `${mirror.archive}/dists/${suite}/InRelease`;
  const signed = await downloadText(url, { signal, proxy: proxyOf(mirror) }).catch(error => {
    if (!(error instanceof Unavailable && error.status === 404)) throw error;
  });
  if (signed === undefined) return undefined;
  const release = await signedText(signed, await readFile(KEY, 'utf8'));
  if (release === undefined || field(release, 'Codename') !== suite)
    throw new KfsError('software-invalid', `${url} doesn't have Debian's signature for ${suite}`, {
      next: `if your network wants you to log in, do that first. Otherwise, ${OTHER_MIRROR}`,
    });
  return Date.parse(field(release, 'Valid-Until')) < Date.now() ? undefined : release;
}

/** Undefined unless the key has signed the text. The key must have been valid then, whatever this clock says. */
export async function signedText(cleartextMessage: string, armoredKey: string): Promise<string | undefined> {
  const { readCleartextMessage, readKey, verify } = await import('openpgp');
  const verificationKeys = await readKey({ armoredKey });
  try {
    const message = await readCleartextMessage({ cleartextMessage });
    return (await verify({ message, verificationKeys, expectSigned: true, date: null })).data;
  } catch {
    return undefined;
  }
}

/** Empty if the suite is gone. */
export async function packagesOf(
  mirror: DebianMirror,
  suite: string,
  signal?: AbortSignal,
): Promise<DebianPackage[]> {
  const release = await releaseOf(mirror, suite, signal);
  const digest = release?.match(new RegExp(`^ ([0-9a-f]{64}) +\\d+ ${INDEX}$`, 'm'))?.[1];
  if (!digest) return [];
  await using folder = await mkdtempDisposable(join(tmpdir(), 'kfs-debian-'));
  const file = join(folder.path, 'index');
  const fetch = (path: string) =>
    download(`${mirror.archive}/dists/${suite}/${path}`, digest, file, { signal, proxy: proxyOf(mirror) });
  // The first name stays right while a mirror is being updated, but not every mirror has it.
  await fetch(INDEX.replace('Packages.xz', `by-hash/SHA256/${digest}`)).catch(() => fetch(INDEX));
  return parseIndex(await text(await unxz(await readFile(file))));
}
