/** Restores a backup. It never replaces a file that exists. */

import {
  existsSync,
  globSync,
  lstatSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
} from 'node:fs';
import { join } from 'node:path';
import { KfsError } from '../../base/errors.ts';
import { withLock } from '../../base/lock.ts';
import { flush } from '../../base/replace-file.ts';
import type { StatePaths } from '../../runner/state.ts';
import { isDeadLink } from '../migrations/key-backups.ts';
import { type Ask, openBackup } from './backup-file.ts';
import { brokenLink, create, filesBelow, has, locate, unusable } from './files.ts';
import { run } from './programs.ts';

/** Contents by their path in the state directory. */
type Files = Map<string, Buffer>;
type Note = (line: string) => void;

const DRAFT = '.restore-';

/** Restores everything if there are no keys yet, or `only` some files of the PKI directory. Returns what it wrote. */
export async function restore(
  paths: StatePaths,
  file: string,
  only: string[],
  ask: Ask,
  note: Note = () => {},
): Promise<string[]> {
  if (!existsSync(file)) throw new KfsError('usage', `there is no file ${file}`);
  try {
    if (has(paths.pki) && !existsSync(paths.pki)) throw brokenLink(paths.pki);
    return await withLock(join(paths.root, 'backup.lock'), async () => {
      if (only.length === 0 && filesBelow(paths.pki).some(name => !name.startsWith(DRAFT)))
        throw new KfsError('pki-refused', `there are keys in ${paths.pki} already`, {
          next: `move ${paths.pki} away first, or name the files that you need with --only`,
        });
      const archive = await openBackup(file, ask);
      const draft = newDraft(paths);
      try {
        const files = await unpack(archive, join(draft, 'unpacked'), note);
        return only.length > 0 ? restoreSome(files, paths, only) : restoreAll(files, paths, draft, note);
      } finally {
        rmSync(draft, { recursive: true, force: true });
      }
    });
  } catch (error) {
    throw unusable(file, error);
  }
}

/** A link or a mount point, for example to an encrypted disk. The keys must go there, and nowhere else. */
function isOnOtherDisk({ pki, root }: StatePaths): boolean {
  const stats = lstatSync(pki, { throwIfNoEntry: false });
  return stats !== undefined && (stats.isSymbolicLink() || stats.dev !== statSync(root).dev);
}

/** Also removes the drafts of interrupted attempts, which contain keys. */
function newDraft(paths: StatePaths): string {
  const parent = isOnOtherDisk(paths) ? paths.pki : paths.root;
  for (const old of globSync(`${DRAFT}*`, { cwd: parent })) rmSync(join(parent, old), { recursive: true });
  return mkdtempSync(join(parent, DRAFT));
}

async function unpack(archive: Buffer, into: string, note: Note): Promise<Files> {
  mkdirSync(into);
  await run('tar', ['--extract', '--file=-', '--no-same-owner', '--directory', into], { input: archive });
  const files: Files = new Map();
  for (const name of filesBelow(into)) {
    const path = join(into, name);
    if (!isDeadLink(path)) files.set(name, readFileSync(path));
    else note(`${name} wasn't restored, because the backup contains only a link to it.`);
  }
  return files;
}

function restoreAll(files: Files, paths: StatePaths, draft: string, note: Note): string[] {
  const keys = [...files.keys()].filter(name => name.startsWith('pki/'));
  if (keys.length === 0)
    throw new KfsError('pki-refused', 'the backup contains no keys, only a link to their directory', {
      next: 'use another backup, or the disk to which the link led',
    });
  const written = [...keys];
  // The keys come last, because a second attempt is refused once they are there.
  for (const [name, contents] of files) {
    if (keys.includes(name)) continue;
    const path = locate(paths, name);
    if (!has(path)) {
      create(path, contents);
      written.push(name);
    } else if (differs(path, contents)) note(`${path} differs from the backup, and stays as it is.`);
  }
  const inPlace = isOnOtherDisk(paths);
  for (const name of keys) create(join(inPlace ? paths.root : draft, name), files.get(name)!);
  if (!inPlace) {
    rmSync(paths.pki, { recursive: true, force: true });
    renameSync(join(draft, 'pki'), paths.pki);
    flush(paths.root);
  }
  return written;
}

function restoreSome(files: Files, paths: StatePaths, only: string[]): string[] {
  const names = only.map(path => {
    const name = join('pki', path);
    const contents = files.get(name);
    if (!contents)
      throw new KfsError('pki-refused', `${path} is not in the backup`, {
        next: "write the path of a file in the PKI directory (the first line of a backup says whether it contains the root's key)",
      });
    if (has(locate(paths, name)) && differs(locate(paths, name), contents))
      throw new KfsError('pki-refused', `${path} is there already, and differs`, {
        next: 'move it away first',
      });
    return name;
  });
  for (const name of names) create(locate(paths, name), files.get(name)!);
  return names;
}

const differs = (path: string, contents: Buffer): boolean =>
  !existsSync(path) || !contents.equals(readFileSync(path));
