/**
 * The only code here that writes. Every file is written whole, to the disk, under another name, and then
 * takes its own name in one operation: killed at any moment, a file is there complete or not there at all.
 */
import {
  chmodSync,
  existsSync,
  linkSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  realpathSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { KfsError } from '../../base/errors.ts';
import { flush } from '../../base/replace-file.ts';
import type { StatePaths } from '../../runner/state.ts';

export const has = (path: string): boolean => lstatSync(path, { throwIfNoEntry: false }) !== undefined;

/** Text of a file, or undefined where there is none. */
export function readIf(path: string): string | undefined {
  try {
    if (has(path) && !existsSync(path)) throw brokenLink(path);
    return has(path) ? readFileSync(path, 'utf8') : undefined;
  } catch (error) {
    throw unusable(path, error, 'read');
  }
}

/** Where a file of the state directory really is: `--plan` may name another place for the plan. */
export const locate = (paths: StatePaths, name: string): string =>
  name === 'cluster.yaml' ? paths.plan : join(paths.root, name);

/** Makes the file unless it is there. Two programs that try at once agree: the second finds the first one's. */
export function create(path: string, content: string | Buffer): void {
  finish(path, content, temporary => {
    try {
      linkSync(temporary, path);
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error;
    }
  });
}

/** Puts the new content in the place of the old, if any. */
export function replace(path: string, content: string): void {
  finish(path, content, temporary => renameSync(temporary, path));
}

function finish(path: string, content: string | Buffer, take: (temporary: string) => void): void {
  const folder = dirname(path);
  const temporary = join(folder, `.${basename(path)}.${process.pid}.part`);
  try {
    mkdirSync(folder, { recursive: true, mode: 0o700 });
    rmSync(temporary, { force: true });
    writeFileSync(temporary, content, { flag: 'wx', mode: 0o600, flush: true });
    take(temporary);
    flush(folder);
  } catch (error) {
    throw unusable(path, error, 'write');
  } finally {
    if (existsSync(temporary)) rmSync(temporary);
  }
}

/** Puts an error of the file system into words. Any other error is returned as it is. */
export function unusable(path: string, cause: unknown, verb = 'use'): unknown {
  const { code, message, syscall } = cause as NodeJS.ErrnoException;
  if (syscall === undefined) return cause;
  if (code === 'ENOSPC' || code === 'EDQUOT')
    return new KfsError('disk-full', `no space left to write ${path}`, {
      cause,
      next: 'free some space, then run the same command again',
    });
  const remedy =
    code === 'EACCES' || code === 'EPERM' ? 'correct the permissions' : 'check the path and its disk';
  return new KfsError('pki-refused', `cannot ${verb} ${path}: ${message}`, {
    cause,
    next: `${remedy}, then run the same command again`,
  });
}

export const brokenLink = (path: string): KfsError =>
  new KfsError('pki-refused', `${path} is a link to something that isn't there`, {
    next: 'connect the disk to which it leads, or remove the link',
  });

/** The files at or below `name`, relative to `folder` and sorted. Links are followed, and a broken one is listed. */
export function filesBehindLinks(folder: string, name = '', parents: string[] = []): string[] {
  const path = join(folder, name);
  try {
    if (!has(path)) return [];
    if (!existsSync(path) || !statSync(path).isDirectory()) return [name];
    const real = realpathSync(path);
    if (parents.includes(real)) return [];
    return readdirSync(path)
      .flatMap(entry => filesBehindLinks(folder, join(name, entry), [...parents, real]))
      .sort();
  } catch (error) {
    throw unusable(path, error, 'read');
  }
}

/** Every file below a folder, with its mode, as paths relative to it; sorted. Links are not followed. */
export function filesBelow(folder: string, below = ''): string[] {
  if (!has(join(folder, below))) return [];
  return readdirSync(join(folder, below), { withFileTypes: true })
    .flatMap(entry => {
      const path = join(below, entry.name);
      return entry.isDirectory() ? filesBelow(folder, path) : [path];
    })
    .sort();
}

/** Takes away every right of group and others, and what a killed run left half-written. */
export function tidy(folder: string): { file: string; why: string }[] {
  if (has(folder) && !existsSync(folder)) throw brokenLink(folder);
  const { drafts = [], files = [] } = Object.groupBy(filesBelow(folder), file =>
    DRAFT.test(basename(file)) ? 'drafts' : 'files',
  );
  const left = drafts.filter(file => !alive(Number(DRAFT.exec(basename(file))?.[1])));
  for (const file of left) rmSync(join(folder, file), { force: true });
  const folders = [...new Set(['.', ...files.flatMap(ancestors)])].filter(path =>
    narrow(join(folder, path), 0o700),
  );
  const wide = files.filter(path => narrow(join(folder, path), 0o600));
  return [
    ...left.map(file => ({ file, why: 'removed, because an interrupted command had left it incomplete' })),
    ...folders.map(file => ({ file, why: 'mode set to 0700' })),
    ...wide.map(file => ({ file, why: 'mode set to 0600' })),
  ];
}

/** Written, and not yet under its own name; by whom. */
const DRAFT = /^\..*\.(\d+)\.part(?:\.pub)?$/;

/** False when there was nothing to change. */
function narrow(path: string, mode: number): boolean {
  const stat = lstatSync(path, { throwIfNoEntry: false });
  if (!stat || stat.isSymbolicLink() || (stat.mode & 0o777) === mode) return false;
  chmodSync(path, mode);
  return true;
}

const ancestors = (path: string): string[] =>
  path.includes('/') ? [...ancestors(dirname(path)), dirname(path)] : [];

function alive(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return true;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EPERM';
  }
}
