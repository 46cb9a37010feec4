/** What both kinds of upgrade print before their first step. */
import type { Stage } from '../../../cluster/operate/procedure/stages.ts';
import type { Globals } from '../../context.ts';
import { cellsText, type ProcedureFlags } from '../../procedure.ts';
import { printResult } from '../../terminal/result.ts';

export interface UpgradeFlags extends ProcedureFlags {
  back?: boolean;
  os?: boolean;
  on?: string[];
}

/** A dry run also lists the steps. */
export function announce(
  context: Globals,
  { dryRun }: UpgradeFlags,
  facts: object,
  lines: string[],
  stage: Stage,
): void {
  const text = lines.filter(Boolean).join('\n');
  const cells = dryRun ? stage.cells() : undefined;
  if (cells) printResult(context, { dryRun, ...facts, cells }, `${text}\n\n${cellsText(cells)}`);
  else printResult(context, facts, `${text}\n\n`);
}
