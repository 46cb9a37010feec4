/**
 * The backups' copy of the mirror. Whoever has a control machine can add such a copy, with any date and its own list of
 * digests. So it only saves compile time: binaries with a digest in this checkout go into the build cache, and the book's
 * steps make the mirror from there.
 */
import { existsSync, lstatSync, mkdirSync, rmSync } from 'node:fs';
import { chmod, copyFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { z } from 'zod';
import { replaceFile } from '../../../base/replace-file.ts';
import { cached } from '../../../software/builder/cache.ts';
import { type Component, filesOf, loadComponents } from '../../../software/component.ts';
import { loadFormer } from '../../../software/former.ts';
import { buildFolder } from '../../../software/inputs.ts';
import { mirrorPath, readPins } from '../../../software/pinned.ts';
import { FETCHED, sumsUnder } from '../../../software/published/list.ts';
import { changedFiles, formatSums, type Sums, sha256 } from '../../../software/sums.ts';
import type { Backup } from '../backup/catalog.ts';
import type { BackupSource } from './source.ts';

type Tell = (line: string) => void;

export const buildable = (): Component[] => [...loadComponents(), ...loadFormer()];

/** Resolves with the unpacked mirror below `draft`. The copy from before the backup comes first, unless it's damaged. */
export async function unpackMirror(
  draft: string,
  { source, backup, tell }: { source: BackupSource; backup: Backup; tell: Tell },
): Promise<string | undefined> {
  const snapshots = z
    .array(z.object({ id: z.string(), time: z.coerce.date() }))
    .parse(JSON.parse(await source.ask('snapshots', '--tag=software', '--json')))
    .sort((a, b) => a.time.getTime() - b.time.getTime());
  const isEarlier = ({ time }: { time: Date }) => time <= new Date(backup.time);
  for (const { id } of [
    ...snapshots.filter(isEarlier).reverse(),
    ...snapshots.filter(one => !isEarlier(one)),
  ]) {
    tell(`fetching the software ${id.slice(0, 8)}`);
    rmSync(draft, { recursive: true, force: true });
    mkdirSync(draft);
    await source.dump(id, '/mirror.tar', join(draft, 'mirror.tar'));
    // The copy's own list finds damage, and proves nothing else.
    const unpack =
      'tar --extract --no-same-owner --file=mirror.tar mirror && cd mirror && sha256sum --check --quiet SHA256SUMS';
    const { failed, stderr } = await execa('sh', ['-c', unpack], { cwd: draft, reject: false });
    if (!failed) return join(draft, 'mirror');
    tell(`that copy is of no use: ${stderr.split('\n')[0]}`);
  }
  return undefined;
}

/** Copies each component into the build cache if all its files match this checkout's digests. */
export async function takePinned(mirror: string, tell: Tell): Promise<void> {
  const pins = await readPins();
  let taken = 0;
  for (const component of buildable()) {
    const path = mirrorPath(component, '');
    const [folder, sums, files] = [join(mirror, path), sumsUnder(pins, path), filesOf(component)];
    if (!existsSync(folder) || !files.every(file => sums[file])) continue;
    const wrong = await mismatches(folder, sums);
    for (const file of wrong) tell(`rejected ${path}${file}: it doesn't match the digest in your checkout`);
    if (wrong.length > 0) continue;
    await cache(component, folder, sums);
    taken++;
  }
  tell(
    `components that match your checkout's digests: ${taken}. The restore builds all other software again`,
  );
}

async function mismatches(folder: string, sums: Sums): Promise<string[]> {
  const wrong: string[] = [];
  for (const [file, digest] of Object.entries(sums)) {
    const path = join(folder, file);
    if (!lstatSync(path, { throwIfNoEntry: false })?.isFile() || (await sha256(path)) !== digest)
      wrong.push(file);
  }
  return wrong;
}

const cache = (component: Component, folder: string, sums: Sums): Promise<string> =>
  cached({
    path: buildFolder(component),
    what: `${component.name} ${component.version}`,
    space: 2 ** 30,
    changed: changedFiles,
    async make(draft) {
      mkdirSync(draft);
      for (const file of Object.keys(sums)) {
        await copyFile(join(folder, file), join(draft, file));
        await chmod(join(draft, file), 0o755);
      }
      replaceFile(join(draft, 'SHA256SUMS'), formatSums(sums));
      replaceFile(join(draft, FETCHED), 'a backup\n');
    },
  });
