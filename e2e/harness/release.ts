/** Notes the passes of long suites, and knows which of them a release still needs. */
import { execaSync } from 'execa';
import { readBook } from '../../runner/book/compile.ts';
import { notePass, PASSES } from '../../runner/publish/release/passes.ts';
import { type Requirement, requirementsOf } from '../../runner/publish/release/requirements.ts';
import { CHECKOUT } from '../../runner/state.ts';
import type { SuiteResult } from './run-suite.ts';
import type { Suite } from './suite.ts';

export const isLong = ({ scope }: Suite): boolean => scope === 'book' || scope === 'full';

export const readRequirements = async (checkout = CHECKOUT): Promise<Requirement[]> =>
  requirementsOf(checkout, (await readBook(checkout)).manifest);

/** The passes don't count, because the suites themselves write them. */
export const hasUncommitted = (checkout = CHECKOUT): boolean =>
  execaSync('git', ['status', '--porcelain', '--', '.', `:!${PASSES}`], { cwd: checkout }).stdout !== '';

/**
 * `before` is from the start of this process, which has loaded all suites then. Resolves with a sentence about what was
 * noted, or with nothing if the suite hasn't passed.
 */
export async function noteResult(
  { name, failed, durationMs }: SuiteResult,
  before: Requirement[],
  checkout = CHECKOUT,
): Promise<string> {
  if (failed > 0) return '';
  const digestIn = (all: Requirement[]) => all.find(({ suite }) => suite === name)?.digest;
  const digest = digestIn(before);
  if (digest !== digestIn(await readRequirements(checkout)))
    return `The pass of ${name} doesn't count, because its steps or the program have changed meanwhile.`;
  notePass(checkout, name, {
    day: new Date().toISOString().slice(0, 10),
    minutes: Math.ceil(durationMs / 60_000),
    digest,
  });
  return `${name} has passed. Commit ${PASSES}, which says so.`;
}
