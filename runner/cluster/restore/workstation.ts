/** Fills an empty state directory from a backup: the keys, the plan, and the software. */
import { existsSync, mkdirSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { z } from 'zod';
import { KfsError } from '../../../base/errors.ts';
import { replaceFile } from '../../../base/replace-file.ts';
import type { Ask } from '../../pki/backup-file.ts';
import { restore } from '../../pki/restore.ts';
import type { StatePaths } from '../../state.ts';
import type { Backup } from '../backup/catalog.ts';
import { ProcedureProgress } from '../procedure/progress.ts';
import { FILL } from './rebuild.ts';
import type { BackupSource } from './source.ts';
import { holdVersions } from './versions.ts';

const SEALED_KEYS = '/shared/backup/keys.pem';

/** Noted when the directory is complete. */
export const FILLED = 'workstation';

export interface Filling {
  source: BackupSource;
  backup: Backup;
  /** For the passphrase of the keys. */
  ask: Ask;
  tell(line: string): void;
}

/** Keys that an interrupted attempt has restored don't count. */
export function assertEmpty(paths: StatePaths): void {
  const progress = new ProcedureProgress(paths, FILL);
  const isUsed = existsSync(paths.pki) || existsSync(paths.plan);
  if (progress.has(FILLED) || (isUsed && progress.about === undefined))
    throw new KfsError('refused', `${paths.root} has a plan or keys already`, {
      next: progress.has(FILLED)
        ? 'go on with: kfs restore everything'
        : 'use a new state directory: kfs --state DIRECTORY restore workstation …',
    });
}

/** Resolves with false if the backups have no intact software, so that the book must build it again. */
export async function fillWorkstation(paths: StatePaths, filling: Filling): Promise<boolean> {
  const { source, backup, ask, tell } = filling;
  assertEmpty(paths);
  const progress = new ProcedureProgress(paths, FILL);
  const begun = progress.about;
  if (begun !== undefined && begun !== backup.id && existsSync(paths.pki))
    throw new KfsError('refused', `${paths.root} has the keys of the backup ${begun} already`, {
      next: `add --from ${begun}, or use a new state directory`,
    });
  progress.begin(backup.id).add();
  mkdirSync(paths.restoring, { recursive: true, mode: 0o700 });
  if (!existsSync(paths.pki)) {
    const sealed = join(paths.restoring, 'keys.pem');
    await source.dump(backup.id, SEALED_KEYS, sealed);
    await restore(paths, sealed, [], ask, tell);
    rmSync(sealed);
    tell('restored the keys and the plan');
  }
  const hasSoftware = existsSync(join(paths.mirror, 'SHA256SUMS')) || (await fillMirror(paths, filling));
  holdVersions(paths, backup, tell);
  progress.add(FILLED);
  return hasSoftware;
}

/** Tells the steps which backup they read. Without one, they take etcd from the machines. */
export function chooseForSteps({ restoring }: StatePaths, id: string | undefined): void {
  mkdirSync(restoring, { recursive: true, mode: 0o700 });
  if (id) replaceFile(join(restoring, 'backup'), `${id}\n`, 0o600);
  else rmSync(join(restoring, 'backup'), { force: true });
}

/** The software that the cluster had at the time of the backup comes first. An interrupted copy is passed over. */
async function fillMirror(paths: StatePaths, { source, backup, tell }: Filling): Promise<boolean> {
  const snapshots = z
    .array(z.object({ id: z.string(), time: z.coerce.date() }))
    .parse(JSON.parse(await source.ask('snapshots', '--tag=software', '--json')))
    .sort((a, b) => a.time.getTime() - b.time.getTime());
  const isEarlier = ({ time }: { time: Date }) => time <= new Date(backup.time);
  const draft = join(paths.restoring, 'software');
  const mirror = join(draft, 'mirror');
  for (const { id } of [
    ...snapshots.filter(isEarlier).reverse(),
    ...snapshots.filter(one => !isEarlier(one)),
  ]) {
    tell(`fetching the software ${id.slice(0, 8)}`);
    rmSync(draft, { recursive: true, force: true });
    mkdirSync(draft);
    await source.dump(id, '/mirror.tar', join(draft, 'mirror.tar'));
    const unpack =
      'tar --extract --no-same-owner --file=mirror.tar && cd mirror && sha256sum --check --quiet SHA256SUMS';
    const { failed, stderr } = await execa('sh', ['-c', unpack], { cwd: draft, reject: false });
    if (failed) {
      tell(`that copy is of no use: ${stderr.split('\n')[0]}`);
      continue;
    }
    rmSync(paths.mirror, { recursive: true, force: true });
    renameSync(mirror, paths.mirror);
    break;
  }
  rmSync(draft, { recursive: true, force: true });
  return existsSync(join(paths.mirror, 'SHA256SUMS'));
}
