/** The data that each release has stored, as its own programs wrote it. */

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { TestContext } from 'node:test';
import { execaSync } from 'execa';
import { tempFolder } from '../../../base/testing/temp-folder.ts';
import { type StatePaths, statePaths } from '../../../runner/state.ts';

export const RELEASES = [
  'first-edition',
  'second-edition',
  'third-edition',
  'edition-1.0.0',
  'edition-1.1.0',
];

export const frozen = (release: string, name: string): string => join(import.meta.dirname, release, name);

/** `.kfs` in a new directory, with a lab's plan, its keys, and the saved state `keys`. */
export function thaw(t: TestContext, release = RELEASES.at(-1)!): StatePaths {
  const folder = tempFolder(t);
  const paths = statePaths(join(folder, '.kfs'));
  mkdirSync(paths.root, { mode: 0o700 });
  execaSync('tar', ['--extract', '--no-same-owner', '--file', frozen(release, 'state.tar.xz')], {
    cwd: paths.root,
  });
  return paths;
}

export function setPower({ plan }: StatePaths, power: 'lab' | 'manual'): void {
  writeFileSync(plan, readFileSync(plan, 'utf8').replace(/power: \w+/, `power: ${power}`));
}
