/** Where the source of the lab's kernel comes from. Debian's backports keep each version for only a few months. */
import { KfsError } from '../../base/errors.ts';
import type { Report } from '../../software/builder/cache.ts';
import { PERMANENT_ARCHIVE } from '../../software/builder/mirror.ts';
import type { DebianPackage } from '../../software/debian/package-index.ts';
import { type DownloadOptions, download, Unavailable } from '../../software/download.ts';

export interface KernelSource {
  version: string;
  url: string;
  sha256: string;
}

/** Debian's package linux-source of each series that the patches fit. The first is the usual one. */
const PINNED = [
  {
    series: '7.2',
    version: '7.2.12-1~bpo13+1',
    sha1: '7bd82f019bd70931e42d4e0c25ee38f696fa13d3',
    sha256: '73ca6c22599ba411ab3179642d33501ca2c90174e13c3c8d86e996ea1cbf2a8f',
  },
  {
    series: '7.3',
    version: '7.3.8-1~bpo13+1',
    sha1: 'acb2a14462ea7f873c146193c97426c75ea3f545',
    sha256: 'd86f5a6e20a9a19b0c6d35f32c0fba4eb3f4bacf58e316675b0381ffcf2116c7',
  },
];

/** All, or the one that `KFS_LAB_KERNEL` names. */
export function pinnedKernels(series = process.env.KFS_LAB_KERNEL): typeof PINNED {
  const chosen = PINNED.filter(pin => !series || pin.series === series);
  if (chosen.length > 0) return chosen;
  throw new KfsError('usage', `KFS_LAB_KERNEL is ${series}, and the lab's patches don't fit that kernel`, {
    next: `unset it, or use ${PINNED.map(pin => pin.series).join(' or ')}`,
  });
}

/** In the order in which to try them: a version that we have tested, from anywhere, goes before one that we haven't. */
export function kernelSources(
  archive: string,
  backports: DebianPackage[],
  pins = pinnedKernels(),
): KernelSource[] {
  const inArchive = (found?: DebianPackage): KernelSource[] =>
    found ? [{ version: found.version, url: `${archive}/${found.path}`, sha256: found.sha256 }] : [];
  const others = backports.filter(({ sha256 }) => pins.every(pin => pin.sha256 !== sha256));
  return [
    ...pins.flatMap(pin => inArchive(backports.find(({ sha256 }) => sha256 === pin.sha256))),
    ...pins.map(({ version, sha1, sha256 }) => ({ version, url: `${PERMANENT_ARCHIVE}/${sha1}`, sha256 })),
    ...pins.flatMap(pin => inArchive(others.findLast(({ name }) => name === `linux-source-${pin.series}`))),
  ];
}

/** Fetches the first that can be had, and returns it. */
export async function fetchSource(
  sources: KernelSource[],
  file: string,
  report: Report,
  options: DownloadOptions,
): Promise<KernelSource> {
  const failures: string[] = [];
  for (const source of sources) {
    const onBytes = (done: number) =>
      report({
        phase: 'kernel',
        done: 0,
        total: 1,
        text: `fetching the source of Linux ${source.version}: ${done >> 20} MiB`,
      });
    try {
      await download(source.url, source.sha256, file, { ...options, onBytes });
      return source;
    } catch (error) {
      if (!(error instanceof Unavailable)) throw error;
      failures.push(`\n    ${error.message}`);
    }
  }
  throw new KfsError(
    'lab-failed',
    `the source of the lab's kernel couldn't be fetched from any server:${failures.join('')}`,
    {
      next: 'check your connection, then run the same command again',
    },
  );
}
