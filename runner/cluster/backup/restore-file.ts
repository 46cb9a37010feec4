/** Brings one file or directory of a claim from a backup to the workstation. */
import { existsSync, mkdtempDisposableSync, renameSync, statSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, posix, resolve } from 'node:path';
import { KfsError } from '../../../base/errors.ts';
import { flush } from '../../../base/replace-file.ts';
import type { Backup, Repository, SavedClaim } from './catalog.ts';
import { type BackupPrograms, restic } from './programs.ts';

export interface FileRestore {
  backup: Backup;
  /** In the backup. */
  path: string;
  /** A directory arrives as a tar archive. */
  isDirectory: boolean;
  to: string;
}

/** `inside` begins at the top of the volume. `to` may be a directory. Changes nothing. */
export async function planFileRestore(
  repository: Repository,
  backup: Backup,
  saved: SavedClaim,
  inside: string,
  to: string,
): Promise<FileRestore> {
  const path = saved.path + posix.resolve('/', inside).replace(/^\/$/, '');
  const lines = (await repository.ask('ls', '--json', backup.id, path)).split('\n').filter(Boolean);
  const nodes: { path?: string; type?: string }[] = lines.map(line => JSON.parse(line));
  const type = nodes.find(node => node.path === path)?.type;
  if (type !== undefined && type !== 'file' && type !== 'dir')
    throw new KfsError(
      'usage',
      `${inside} is in the backup as a ${type === 'symlink' ? 'symbolic link' : 'special file'}`,
      {
        next: `restore its directory, ${posix.dirname(inside)}, whose archive shows where each link leads`,
      },
    );
  if (type === undefined)
    throw new KfsError(
      'usage',
      `${saved.claim} has no file or directory ${inside} in the backup ${backup.id}`,
      {
        next: "give the path from the top of the volume, without the pod's mountPath, or name an older backup with --from",
      },
    );
  const isDirectory = type === 'dir';
  const name = basename(path === saved.path ? saved.claim : path) + (isDirectory ? '.tar' : '');
  const file = isFolder(to) || to.endsWith('/') ? resolve(to, name) : resolve(to);
  assertFree(file);
  return { backup, path, isDirectory, to: file };
}

/** The file gets its name only when it's complete. */
export async function restoreFile(programs: BackupPrograms, plan: FileRestore): Promise<void> {
  const { backup, path, isDirectory, to } = plan;
  using folder = mkdtempDisposableSync(join(dirname(to), '.kfs-restore-'));
  const draft = join(folder.path, 'draft');
  writeFileSync(draft, '', { mode: 0o600 });
  const source = isDirectory ? [`${backup.id}:${path}`, '/'] : [backup.id, path];
  const failure = new KfsError('step-failed', `${to} wasn't written`, {
    next: 'see that this disk has room and the target answers, then run the same command again',
  });
  await programs.run(restic('--no-lock', 'dump', ...source), failure, draft);
  flush(draft);
  assertFree(to);
  renameSync(draft, to);
  flush(dirname(to));
}

const isFolder = (path: string): boolean => statSync(path, { throwIfNoEntry: false })?.isDirectory() ?? false;

function assertFree(file: string): void {
  if (!isFolder(dirname(file)))
    throw new KfsError('usage', `there is no directory ${dirname(file)}`, { next: 'create it first' });
  if (existsSync(file))
    throw new KfsError('refused', `${file} exists already`, { next: 'name another file with --to' });
}
