/** What the cluster needs to do the workstation's work for new machines, and where it keeps it. */
import { createHash } from 'node:crypto';
import { globSync, statSync } from 'node:fs';
import { join, relative } from 'node:path';
import type { StatePaths } from '../../../runner/state.ts';
import { CHECKOUT } from '../../../runner/state.ts';
import { cacheFolder } from '../../../software/builder/cache.ts';
import { madeImage } from '../../../software/os-image/build.ts';
import { ensureLoaders } from '../../../software/os-image/loaders.ts';
import { formatSums, readSums, type Sums } from '../../../software/sums.ts';
import { BOOT_PARTS } from '../../install/boot-files.ts';
import { programFiles } from './program-files.ts';

/** On the file system that all machines share: the state directory there, and the cache beside it. */
export const SHARED = '/var/lib/shared/kfs';

/** The mirror's list of its files. */
export const INDEX = 'SHA256SUMS';

export interface Bundle {
  what: string;
  /** Of the file there that says which one was sent. */
  name: string;
  /** A folder below `SHARED`, or an archive there that stays whole. */
  into: string;
  /** Changes with the contents; what is there already isn't sent again. */
  id: string;
  /** Arguments of tar that name the files. */
  files: string[];
  /** The same for a list of the files. It goes last, because it must not name files that haven't arrived. */
  list?: string[];
  /** Builds and saved labs make hard links to these files at any time. tar takes that for a change. */
  linked?: boolean;
  /** Files that are no longer needed there. */
  outdated?: string[];
}

/** What of the image the cluster needs; machines get the rest from the mirror. */
const IMAGE_PARTS = [...BOOT_PARTS, 'ignition-validate', INDEX];

/** `there`: the files that the cluster's mirror has already. */
export async function bundles(paths: StatePaths, there: Sums): Promise<Bundle[]> {
  const program = programFiles();
  const [image, loaders] = [await madeImage(), await ensureLoaders()].map(folder =>
    relative(cacheFolder(), folder),
  ) as [string, string];
  return [
    {
      // Thousands of small files: each machine unpacks them on its own disk, which is much faster than the shared one.
      what: 'the program',
      name: 'program',
      into: 'program.tar.gz',
      id: programId(CHECKOUT, program),
      files: ['--gzip', '--dereference', `--directory=${CHECKOUT}`, ...program],
    },
    {
      what: 'the installer',
      name: 'installer',
      into: '.',
      id: idOf(image, loaders, formatSums(await readSums(join(cacheFolder(), image, INDEX)))),
      files: [`--directory=${cacheFolder()}`, ...IMAGE_PARTS.map(name => join(image, name)), loaders],
      linked: true,
    },
    await softwareBundle(paths.mirror, there),
  ];
}

/** Only the files that the mirror there lacks or has in another version. */
export async function softwareBundle(mirror: string, there: Sums): Promise<Bundle> {
  const here = await readSums(join(mirror, INDEX));
  const changed = Object.keys(here).filter(name => there[name] !== here[name]);
  return {
    what: 'the software',
    name: 'mirror',
    into: 'mirror',
    id: idOf(formatSums(here)),
    files: changed.length > 0 ? [`--directory=${mirror}`, ...changed] : [],
    list: [`--directory=${mirror}`, INDEX],
    linked: true,
    outdated: Object.keys(there).filter(name => !(name in here)),
  };
}

/** Changes with each file of our own; the packages are pinned by the lock file. */
export function programId(checkout: string, files: string[]): string {
  const own = files.filter(file => !file.startsWith('node_modules/')).flatMap(file => [file, `${file}/**`]);
  const stamps = globSync(own, { cwd: checkout }).map(file => {
    const { size, mtimeMs } = statSync(join(checkout, file));
    return `${file} ${size} ${mtimeMs}`;
  });
  return idOf(...stamps.sort(), ...files);
}

function idOf(...parts: (string | Buffer)[]): string {
  const hash = createHash('sha256');
  for (const part of parts) hash.update(part).update('\n');
  return hash.digest('hex');
}
