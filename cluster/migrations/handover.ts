/** A handover that an earlier edition began. It wrote no receipt, so the checksums of its files are unknown. */
import { copyFileSync, existsSync, readFileSync } from 'node:fs';
import { type StatePaths, statePaths } from '../../runner/state.ts';
import { SHARED } from '../operate/handover/bundles.ts';

/**
 * It replaced the state directory's path inside a small journal that it sent. The cluster couldn't open that file, so if
 * the path is the only difference, our journal has all the progress.
 */
export function repairRewrittenJournal(draft: string, paths: StatePaths): void {
  const copy = statePaths(draft).journal;
  if (!existsSync(copy) || !existsSync(paths.journal)) return;
  const root = Buffer.from(paths.root).toString('latin1');
  const normalized = (file: string) => readFileSync(file, 'latin1').split(SHARED).join(root);
  if (normalized(copy) === normalized(paths.journal)) copyFileSync(paths.journal, copy);
}
