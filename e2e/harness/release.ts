/** Records the pass of a long suite, with the edition and the commit that it tested. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { execaSync } from 'execa';
import { editionOf, notePass, PASSES, type Pass } from '../../runner/publish/release/passes.ts';
import { CHECKOUT } from '../../runner/state.ts';
import type { SuiteResult } from './run-suite.ts';
import type { Suite } from './suite.ts';

export const isLong = ({ scope }: Suite): boolean => scope === 'book' || scope === 'full';

/** The passes don't count, because the suites themselves write them. */
export const hasUncommitted = (checkout = CHECKOUT): boolean =>
  execaSync('git', ['status', '--porcelain', '--', '.', `:!${PASSES}`], { cwd: checkout }).stdout !== '';

export type Tested = Pick<Pass, 'edition' | 'commit'>;

/** An unpacked archive has no commit. */
export function underTest(checkout = CHECKOUT): Tested {
  const edition = editionOf(checkout);
  if (!existsSync(join(checkout, '.git'))) return { edition };
  const commit = execaSync('git', ['rev-parse', '--short', 'HEAD'], { cwd: checkout }).stdout;
  return { edition, commit: hasUncommitted(checkout) ? `${commit}-dirty` : commit };
}

/** Returns a sentence about what was recorded, or nothing if the suite has failed. */
export function noteResult(
  { name, failed, durationMs }: SuiteResult,
  tested: Tested,
  checkout = CHECKOUT,
): string {
  if (failed > 0) return '';
  const day = new Date().toISOString().slice(0, 10);
  notePass(checkout, name, { day, minutes: Math.ceil(durationMs / 60_000), ...tested });
  return `${name} has passed. Commit ${PASSES}, which records that.`;
}
