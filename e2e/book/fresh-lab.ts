/** A lab for one suite, in a state directory of its own; nothing of it is left, unless it is to be kept. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Counts, SuiteContext } from '../harness/suite.ts';
import { kfs, succeeds } from './book-run.ts';

/** Does `work` when the lab is up, its machines off; `up` is what bringing it up has counted. A lab that fails is counted alone. */
export async function inFreshLab(
  name: string,
  { signal, keep }: Pick<SuiteContext, 'signal' | 'keep'>,
  work: (state: string, up: Counts) => Promise<Counts>,
): Promise<Counts> {
  const state = mkdtempSync(join(tmpdir(), `kfs-${name}-`));
  try {
    const up = await succeeds(state, ['lab', 'up', '--closed', '--no-power'], signal);
    return up.failed > 0 ? up : await work(state, up);
  } finally {
    const never = new AbortController().signal;
    // A step of the workstation goes on when the run that began it is interrupted.
    if (signal.aborted) await kfs(state, ['stop'], never);
    if (keep) tellKept(state);
    else {
      await kfs(state, ['lab', 'down', '--cut', '--erase'], never);
      rmSync(state, { recursive: true, force: true });
    }
  }
}

export function tellKept(state: string): void {
  process.stdout.write(`\nThe lab still runs. To end it: kfs --state ${state} lab down --erase\n`);
}
