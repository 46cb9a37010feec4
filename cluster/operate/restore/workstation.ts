/** Fills an empty state directory from a backup: the keys, the plan, and the software. */
import { existsSync, mkdirSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { KfsError } from '../../../base/errors.ts';
import { replaceFile } from '../../../base/replace-file.ts';
import type { StatePaths } from '../../../runner/state.ts';
import type { Ask } from '../../pki/backup-file.ts';
import { restore } from '../../pki/restore.ts';
import type { Backup } from '../backup/catalog.ts';
import { ProcedureProgress } from '../procedure/progress.ts';
import { FILL } from './rebuild.ts';
import { takePinned, unpackMirror } from './software.ts';
import type { BackupSource } from './source.ts';
import { assertBuildable, holdVersions } from './versions.ts';

const SEALED_KEYS = '/shared/backup/keys.pem';

/** Noted when the directory is complete. */
export const FILLED = 'workstation';

/** Noted if the directory has no software that came from the backups unverified. */
export const VERIFIED = 'verified';

/** The only files that `kfs pki backup` writes. */
const KEY_FILES = /^(pki\/|ssh\/(id_ed25519(\.pub)?|known_hosts)$|cluster\.yaml$)/;

export interface Filling {
  source: BackupSource;
  backup: Backup;
  /** For the passphrase of the keys. */
  ask: Ask;
  tell(line: string): void;
  /** Takes the backups' mirror as it is, without comparing it with this checkout. */
  trustSoftware?: boolean | undefined;
}

/** Keys that an interrupted attempt has restored don't count. */
export function assertEmpty(paths: StatePaths): void {
  const progress = new ProcedureProgress(paths, FILL);
  const isUsed = existsSync(paths.pki) || existsSync(paths.plan);
  if (progress.has(FILLED) || (isUsed && progress.about === undefined))
    throw new KfsError('refused', `${paths.root} has a plan or keys already`, {
      next: progress.has(FILLED)
        ? 'continue with: kfs restore everything'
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
    for (const name of await restore(paths, sealed, [], ask, tell)) {
      if (KEY_FILES.test(name)) continue;
      rmSync(join(paths.root, name));
      tell(`rejected ${JSON.stringify(name)}: it doesn't belong in a backup of the keys`);
    }
    rmSync(sealed);
    tell('restored the keys and the plan');
  }
  const hasSoftware = await fetchSoftware(paths, filling);
  progress.add(FILLED, ...(hasMirror(paths) ? [] : [VERIFIED]));
  return hasSoftware;
}

/** Tells the steps which backup they read. Without one, they take etcd from the machines. */
export function chooseForSteps({ restoring }: StatePaths, id: string | undefined): void {
  mkdirSync(restoring, { recursive: true, mode: 0o700 });
  if (id) replaceFile(join(restoring, 'backup'), `${id}\n`, 0o600);
  else rmSync(join(restoring, 'backup'), { force: true });
}

async function fetchSoftware(paths: StatePaths, filling: Filling): Promise<boolean> {
  const { backup, tell, trustSoftware } = filling;
  const draft = join(paths.restoring, 'software');
  try {
    const unpacked = hasMirror(paths) ? undefined : await unpackMirror(draft, filling);
    holdVersions(paths, backup, unpacked ?? paths.mirror, tell);
    if (unpacked && trustSoftware) {
      rmSync(paths.mirror, { recursive: true, force: true });
      renameSync(unpacked, paths.mirror);
    } else if (unpacked) {
      assertBuildable(paths, backup);
      await takePinned(unpacked, tell);
    }
    return unpacked !== undefined || hasMirror(paths);
  } finally {
    rmSync(draft, { recursive: true, force: true });
  }
}

const hasMirror = ({ mirror }: StatePaths): boolean => existsSync(join(mirror, 'SHA256SUMS'));
