/** The report at the end of a restore or a rehearsal. */
import { stripVTControlCharacters } from 'node:util';
import { isWorkload, missingIn, type Outcome } from '../../../cluster/operate/restore/report.ts';
import type { Globals } from '../../context.ts';
import { EXIT } from '../../exit.ts';
import { printResult } from '../../terminal/result.ts';
import { table } from '../../terminal/table.ts';

export function printOutcomes(context: Globals, backup: string, outcomes: Outcome[]): void {
  const rows = outcomes.map(({ kind, name, back, detail }) => [
    kind,
    name,
    back ? 'yes' : 'NO',
    stripVTControlCharacters(detail),
  ]);
  const count = (some: Outcome[]) => `${some.filter(({ back }) => back).length} of ${some.length}`;
  const claims = count(outcomes.filter(({ kind }) => kind === 'claim'));
  const workloads = count(outcomes.filter(isWorkload));
  const summary = `${claims} claims and ${workloads} workloads are back from the backup ${backup}`;
  const missing = missingIn(outcomes).map(({ kind, name }) => `${kind} ${name}`);
  const verdict = missing.length > 0 ? `\nThe restore is incomplete. It lacks: ${missing.join(', ')}` : '';
  printResult(
    context,
    { backup, outcomes },
    `\n${table([['KIND', 'NAME', 'BACK', 'DETAIL'], ...rows])}${summary}${verdict}`,
  );
  if (missing.length > 0) process.exitCode = EXIT.failed;
}
