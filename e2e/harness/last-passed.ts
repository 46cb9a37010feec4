/** The commit at which each long suite last passed as one command. Continuous integration has no time for these suites. */
import { join } from 'node:path';
import { execa } from 'execa';
import { z } from 'zod';
import { readJson } from '../../base/json-file.ts';
import { replaceFile } from '../../base/replace-file.ts';
import type { Suite } from './suite.ts';

export const LAST_PASSED = 'e2e/last-passed.json';

export const isLong = ({ scope }: Suite): boolean => scope === 'book' || scope === 'full';

/** By the suite's name: a commit, or `never`. */
export const readLastPassed = (checkout: string): Record<string, string> =>
  readJson(join(checkout, LAST_PASSED), z.record(z.string(), z.string()), `git restore ${LAST_PASSED}`) ?? {};

/** The commit that is checked out, unless the files differ from it. */
export async function cleanCommit(checkout: string): Promise<string | undefined> {
  const git = execa({ cwd: checkout, reject: false });
  const changes = await git('git', ['status', '--porcelain', '--', '.', `:!${LAST_PASSED}`]);
  const head = await git('git', ['rev-parse', '--short', 'HEAD']);
  return changes.failed || changes.stdout || head.failed ? undefined : head.stdout;
}

/** `commit` is what `cleanCommit` returned before the suite began. Notes nothing if the checkout has changed since. */
export async function notePassed(
  checkout: string,
  suite: string,
  commit: string | undefined,
): Promise<boolean> {
  if (commit === undefined || commit !== (await cleanCommit(checkout))) return false;
  const passed = { ...readLastPassed(checkout), [suite]: commit };
  replaceFile(join(checkout, LAST_PASSED), `${JSON.stringify(passed, null, 2)}\n`);
  return true;
}
