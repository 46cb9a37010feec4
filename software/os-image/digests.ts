/** The digests of the image's files, written when it is made: afterwards they tell whether a file is still as it was. */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { replaceFile } from '../../base/replace-file.ts';
import { formatSums, readSums, type Sums, sumsOf } from '../sums.ts';

/** What of the image goes into the mirror. */
const PLACED = [
  'os.raw.zst',
  'os.raw.zst.sha256',
  'os.raw.size',
  'vmlinuz',
  'initrd',
  'packages.txt',
  'packages.date',
];
/** What stays on the workstation. */
const KEPT = ['ignition-validate', 'boot.json', 'install-stick.img.zst', 'report-stick.img.zst'];

const ALL = [...PLACED, ...KEPT];

const listOf = (folder: string): string => join(folder, 'SHA256SUMS');

/** Writes the list of a new image. */
export const listDigests = async (folder: string): Promise<void> =>
  replaceFile(listOf(folder), formatSums(await sumsOf(folder, ALL)));

/** As they were when the image was made: of the files that go into the mirror. */
export async function placedSums(folder: string): Promise<Sums> {
  const all = await readSums(listOf(folder));
  return Object.fromEntries(PLACED.flatMap(name => (all[name] ? [[name, all[name]]] : [])));
}

/** Digest of the image, as the installer checks it. */
export const imageDigest = async (folder: string): Promise<string> =>
  (await readFile(join(folder, 'os.raw.zst.sha256'), 'utf8')).slice(0, 64);
