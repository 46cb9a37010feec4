/** What both kinds of upgrade print before their first step. */
import type { Stage } from '../../../cluster/procedure/stages.ts';
import type { Globals } from '../../context.ts';
import { type ProcedureFlags, printLine } from '../../procedure.ts';
import { printResult } from '../../terminal/result.ts';
import { table } from '../../terminal/table.ts';

export interface UpgradeFlags extends ProcedureFlags {
  back?: boolean;
  os?: boolean;
  on?: string[];
}

/** A dry run also lists the steps. A step that comes back for each machine has a row each time. */
export function announce(
  context: Globals,
  { dryRun }: UpgradeFlags,
  facts: object,
  lines: string[],
  stage: Stage,
): void {
  const text = lines.filter(Boolean).join('\n');
  if (!dryRun) {
    printLine(context, facts, `${text}\n`);
    return;
  }
  const cells = stage.cells();
  const rows: [string, string][] = [];
  for (const { step, subject } of cells) {
    const last = rows.at(-1);
    if (last?.[0] === step) last[1] += ` ${subject}`;
    else rows.push([step, subject]);
  }
  printResult(
    context,
    { dryRun, ...facts, cells },
    `${text}\n\n${table(rows)}These steps would run. Nothing ran now.`,
  );
}
