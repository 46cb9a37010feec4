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
  const type = (await typesOf(repository, backup, [path])).get(path);
  if (type !== 'file' && type !== 'dir') throw await whyNot(repository, backup, saved, path);
  const isDirectory = type === 'dir';
  const name = basename(path === saved.path ? saved.claim : path) + (isDirectory ? '.tar' : '');
  const file = isFolder(to) || to.endsWith('/') ? resolve(to, name) : resolve(to);
  assertFree(file);
  return { backup, path, isDirectory, to: file };
}

/** restic's types of these paths and of their entries. */
async function typesOf(
  repository: Repository,
  backup: Backup,
  paths: string[],
): Promise<Map<string, string>> {
  const lines = (await repository.ask('ls', '--json', backup.id, ...paths)).split('\n').filter(Boolean);
  return new Map(lines.map(line => JSON.parse(line)).map(({ path, type }) => [path, type]));
}

/** restic follows no link, so a path that works in the pod may end early in the backup. Looks at each part of it. */
async function whyNot(
  repository: Repository,
  backup: Backup,
  saved: SavedClaim,
  path: string,
): Promise<KfsError> {
  const inside = (full: string) => posix.relative(saved.path, full) || '.';
  const names = inside(path).split('/');
  const parts = names.map((_, index) => posix.join(saved.path, ...names.slice(0, index + 1)));
  const types = await typesOf(repository, backup, parts);
  const part = parts.find(one => types.get(one) !== 'dir') ?? path;
  const type = types.get(part);
  const usage = (what: string, next: string) => new KfsError('usage', what, { next });
  const is = `${inside(part)} is in the backup as`;
  if (type === undefined)
    return usage(
      `${saved.claim} has no file or directory ${inside(path)} in the backup ${backup.id}`,
      "give the path from the top of the volume, without the pod's mountPath, or name an older backup with --from",
    );
  if (type === 'file') return usage(`${is} a file, so nothing is below it`, `restore ${inside(part)}`);
  if (type !== 'symlink')
    return usage(`${is} a special file`, `restore its directory, ${inside(posix.dirname(part))}`);
  const listing = await repository.ask('ls', '--long', backup.id, part);
  const target = listing.split(`${part} -> `)[1]?.split('\n')[0] ?? '';
  const real = inside(posix.join(posix.dirname(part), target, posix.relative(part, path)));
  const isInside = /^[^/]/.test(target) && !/^\.\.(\/|$)/.test(real);
  const outside =
    "give the path of the link's target from the top of its volume, without the pod's mountPath";
  return usage(
    `${is} a symbolic link${target && ` to ${target}`}`,
    isInside ? `restore ${real} instead` : outside,
  );
}

/** The file gets its name only when it's complete. */
export async function restoreFile(programs: BackupPrograms, plan: FileRestore): Promise<void> {
  const { backup, path, isDirectory, to } = plan;
  using folder = mkdtempDisposableSync(join(dirname(to), '.kfs-restore-'));
  const draft = join(folder.path, 'draft');
  writeFileSync(draft, '', { mode: 0o600 });
  const source = isDirectory ? [`${backup.id}:${path}`, '/'] : [backup.id, path];
  const failure = new KfsError('step-failed', `${to} wasn't written`, {
    next: 'see that this disk has room and the target is reachable, then run the same command again',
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
