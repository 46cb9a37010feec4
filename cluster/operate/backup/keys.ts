/** The step that puts the plan and the keys into the nightly backup is stale once the list of machines has changed. */
import { existsSync } from 'node:fs';
import type { Runner } from '../../../runner/run/runner.ts';
import type { Closed } from '../../../runner/run/series/closure.ts';
import { obstacleIn, obstacleInWords } from '../../../runner/run/series/rounds.ts';
import type { StatePaths } from '../../../runner/state.ts';
import { STEPS } from '../../known-steps.ts';
import { backupKeyFile } from '../../pki/backup-key.ts';

/** After `kfs install away`, the cluster lacks the key that seals the others, so the step waits for the workstation. */
export const whereKeysAllow = (work: Closed, { pki }: StatePaths): Closed =>
  existsSync(backupKeyFile(pki))
    ? work
    : { ...work, cells: work.cells.filter(({ step }) => step !== STEPS.backup.keys) };

/** Makes up for that. Returns a line for the reader, unless there was nothing to do. */
export async function saveKeysIfStale(runner: Pick<Runner, 'cell' | 'series'>): Promise<string | undefined> {
  const cell = { step: STEPS.backup.keys, subject: 'workstation' };
  if (runner.cell(cell.step, cell.subject)?.status !== 'stale') return undefined;
  const results = await runner.series({ what: [], cells: [cell] }, { by: 'join', mode: 'run' });
  const obstacle = obstacleIn({ results, stopped: false });
  return obstacle
    ? `The nightly backup lacks the new machines' keys: ${obstacleInWords(obstacle)}. Then run: kfs run ${cell.step}`
    : "The next nightly backup will have the new machines' keys.";
}
