/** What a page shows of a cell beyond its state. Pure. */
import { type Cell, isGood } from '../events.ts';
import type { CellView, RunInfo } from '../protocol/messages.ts';

/** `all` are the cell's runs, newest first. */
export function cellView(cell: Cell, all: RunInfo[], waits?: CellView['waits'], refusal?: string): CellView {
  const runs = cell.run === undefined ? [] : all.filter(({ outcome }) => outcome !== 'refused');
  const current = ['running', 'hands'].includes(cell.status) ? runs[0] : undefined;
  const output = outputOf(cell, runs)?.run;
  const failure = failureOf(cell, runs);
  return {
    ...cell,
    ...(current && { since: current.startedAt }),
    ...(current && waits && { waits }),
    ...(!current && refusal && { refusal }),
    ...(output && { output }),
    ...(failure && { failure }),
  };
}

/** The newest output, unless it's from before the present run, or is that of a failure that is over. */
function outputOf({ status }: Cell, runs: RunInfo[]): RunInfo | undefined {
  const printed = runs.find(({ hasOutput }) => hasOutput);
  if (!printed) return undefined;
  const later = runs.slice(0, runs.indexOf(printed));
  if (later.some(({ mode, outcome }) => mode !== 'check' && outcome !== 'proven')) return undefined;
  const isOver = later.some(({ outcome }) => outcome === 'proven') || ['done', 'stale'].includes(status);
  return isOver && printed.outcome && !isGood(printed.outcome) ? undefined : printed;
}

function failureOf({ status }: Cell, runs: RunInfo[]): CellView['failure'] {
  if (!['failed', 'drifted', 'interrupted', 'lost'].includes(status)) return undefined;
  const cause = runs.find(({ mode, outcome }) =>
    status === 'drifted' ? outcome === 'check-failed' : mode !== 'check',
  );
  if (!cause?.outcome) return undefined;
  const { run, outcome, check } = cause;
  // The check before a step is meant to fail, so it explains nothing.
  return outcome === 'check-failed' && check && !check.holds
    ? { run, outcome, status: check.status, printed: check.output.trim() }
    : { run, outcome, ...(outcome === 'failed' && { status: cause.status }) };
}
