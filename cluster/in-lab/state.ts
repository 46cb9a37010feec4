/** What of the state directory belongs to the disks of the lab: saved and restored with them, so that both fit. */
import { existsSync, readdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Lock } from '../../base/lock.ts';
import { takeOwnership } from '../../runner/journal/owner.ts';
import type { StatePaths } from '../../runner/state.ts';

/** The lab itself, the mirror, which no chapter on a machine changes, where a runner is, a rehearsal's own lab, and a lock. */
const APART = ['lab', 'mirror', 'server.json', 'rehearsal', '.state.lock'];

/** Everything else that is there now, as paths: journal, keys, plan, the workstation's files. */
export function stateWithDisks({ root }: StatePaths): string[] {
  if (!existsSync(root)) return [];
  return readdirSync(root)
    .filter(entry => !APART.includes(entry))
    .map(entry => join(root, entry));
}

/** Throws state-busy while a runner works with the state; until the release none can. */
export const holdState = ({ journal }: StatePaths): Lock | undefined =>
  existsSync(dirname(journal)) ? takeOwnership(journal) : undefined;
