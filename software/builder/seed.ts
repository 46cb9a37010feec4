/**
 * The seed: a few Debian packages, unpacked by this program alone. The builder is made inside it, and it lends the
 * host the tools that the host lacks. Making it needs neither apt nor root nor a namespace.
 */
import { copyFile, mkdir, rm, writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { KfsError } from '../../base/errors.ts';
import { OTHER_MIRROR, packagesOf } from '../debian/archive.ts';
import { withDependencies } from '../debian/package-index.ts';
import { unpackPackages } from '../debian/unpack.ts';
import { download } from '../download.ts';
import { cached, cacheFolder, digestOf, type Report } from './cache.ts';
import { debianMirror, proxyOf } from './mirror.ts';
import { RELEASE, SEED_PACKAGES } from './packages.ts';

const DOWNLOADS_AT_ONCE = 4;

/** Returns its root. */
export function ensureSeed(report: Report = () => {}, signal?: AbortSignal): Promise<string> {
  const path = cacheFolder('seed', digestOf('1', RELEASE, ...SEED_PACKAGES));
  const make = async (root: string) => {
    const downloads = `${path}.downloads`;
    const tell = (share: number, text: string) => {
      signal?.throwIfAborted();
      report({ phase: 'tools', done: share * 100, total: 100, text });
    };
    const files = await fetchPackages(downloads, (share, text) => tell(share / 2, text), signal);
    await unpackPackages(files, root, file =>
      tell((1 + files.indexOf(file) / files.length) / 2, `unpacking ${basename(file)}`),
    );
    await configure(root);
    await rm(downloads, { recursive: true });
    tell(1, "Debian's tools are ready");
  };
  return cached({ path, what: "Debian's tools", space: 2 ** 29, report, signal, make });
}

async function fetchPackages(
  folder: string,
  tell: (share: number, text: string) => void,
  signal?: AbortSignal,
): Promise<string[]> {
  const mirror = await debianMirror();
  tell(0, "fetching Debian's list of packages");
  const index = await packagesOf(mirror, RELEASE, signal);
  if (index.length === 0)
    throw new KfsError('software-invalid', `${mirror.archive} doesn't have Debian's release ${RELEASE}`, {
      next: OTHER_MIRROR,
    });
  const queue = withDependencies(index, SEED_PACKAGES);
  const fileOf = (path: string) => join(folder, basename(path));
  const files = queue.map(({ path }) => fileOf(path));
  const worker = async () => {
    for (let next = queue.shift(); next; next = queue.shift()) {
      tell(1 - queue.length / files.length, `fetching ${next.name}`);
      await download(`${mirror.archive}/${next.path}`, next.sha256, fileOf(next.path), {
        signal,
        proxy: proxyOf(mirror),
      });
    }
  };
  // No download may go on after the lock is released.
  for (const result of await Promise.allSettled(Array.from({ length: DOWNLOADS_AT_ONCE }, worker)))
    if (result.status === 'rejected') throw result.reason;
  return files;
}

/** What the packages' scripts would have made, as far as mmdebstrap needs it. */
async function configure(root: string): Promise<void> {
  for (const list of ['passwd', 'group'])
    await copyFile(join(root, `usr/share/base-passwd/${list}.master`), join(root, 'etc', list));
  await mkdir(join(root, 'etc/ssl/certs'), { recursive: true });
  for (const file of [
    'etc/hosts',
    'etc/resolv.conf',
    'etc/ssl/certs/ca-certificates.crt',
    'var/lib/dpkg/status',
  ])
    await writeFile(join(root, file), '');
}
