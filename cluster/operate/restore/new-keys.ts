/** Notes that a restore replaces all keys, and where its backups go afterwards. */
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { KfsError } from '../../../base/errors.ts';
import { replaceFile } from '../../../base/replace-file.ts';
import type { StatePaths } from '../../../runner/state.ts';
import { editPlan, setInPlan } from '../../plan/edit.ts';
import { loadPlan, readPlanText } from '../../plan/load.ts';

const FIELD = ['backup', 'target'];

/** The steps that delete keys run only while this file exists. */
const noteIn = ({ restoring }: StatePaths): string => join(restoring, 'new-target');

export const notedTarget = (paths: StatePaths): string | undefined =>
  existsSync(noteIn(paths)) ? readFileSync(noteIn(paths), 'utf8') : undefined;

export function noteTarget(paths: StatePaths, target: string | undefined): void {
  if (target === undefined) rmSync(noteIn(paths), { force: true });
  else replaceFile(noteIn(paths), target, 0o600);
}

/** Every restore does this, because the backup's key may have been replaced after a theft. `trust-ssh` creates another. */
export function forgetLoginKey({ sshKey }: StatePaths): void {
  for (const file of [`${sshKey}.pub`, sshKey]) rmSync(file, { force: true });
}

export const useTarget = (paths: StatePaths, target: string): void => setInPlan(paths.plan, FIELD, target);

/** Without a `named` one, it's beside the plan's target. Writes nothing. */
export function newTarget(paths: StatePaths, named: string | undefined, now = new Date()): string {
  const noted = notedTarget(paths);
  if (noted !== undefined && (named === undefined || bare(named) === noted)) return noted;
  const old = bare(loadPlan(paths.plan).backup?.target ?? '');
  const target = named === undefined ? beside(old, now) : bare(named);
  if (target === old)
    throw new KfsError('usage', 'new keys need a new repository, because the old passphrase opens this one', {
      next: 'name another directory or disk with --new-target',
    });
  const [issue] = editPlan(readPlanText(paths.plan), [{ path: FIELD, value: target }], paths.plan).issues;
  if (issue) throw new KfsError('usage', issue.what, { next: issue.next });
  return target;
}

const bare = (target: string): string => target.trim().replace(/(?<!:)\/+$/, '');

/** A disk has room for one repository only. */
function beside(target: string, now: Date): string {
  if (target.startsWith('disk:')) return target;
  const isServerOnly = /^rest:\w+:\/\/[^/]+$/.test(target);
  return `${target}${isServerOnly ? '/' : '-'}${now.toISOString().slice(0, 10)}`;
}
