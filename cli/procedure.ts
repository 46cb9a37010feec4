/** What all commands share that run a procedure of the book: their options, the runner, and the way they end. */

import type { Command } from 'commander';
import { KfsError } from '../base/errors.ts';
import { COMMITS } from '../cluster/known-steps.ts';
import { openOrAttach } from '../cluster/operate/open.ts';
import { startingOver } from '../cluster/operate/procedure/preconditions.ts';
import { ProcedureProgress } from '../cluster/operate/procedure/progress.ts';
import { needsUpgrade, type Operator, stepsOf } from '../cluster/operate/procedure/run.ts';
import { cellStage, inOrder, type StagedCell } from '../cluster/operate/procedure/stages.ts';
import { CLUSTER_RULES } from '../cluster/plan/for-runner.ts';
import { loadPlan } from '../cluster/plan/load.ts';
import { compileBook } from '../runner/book/compile.ts';
import { findStep } from '../runner/book/order.ts';
import { assertHere } from '../runner/journal/handover.ts';
import { buildRecord } from '../runner/publish/record-file.ts';
import { readCells } from '../runner/run/cells/read-cells.ts';
import type { SeriesOptions } from '../runner/run/runner.ts';
import { type Obstacle, obstacleInWords } from '../runner/run/series/rounds.ts';
import { type Globals, paint, teller } from './context.ts';
import { reportFile } from './terminal/report-file.ts';
import { printResult } from './terminal/result.ts';
import { showSeries } from './terminal/series.ts';
import { table } from './terminal/table.ts';

export interface ProcedureFlags {
  dryRun?: boolean;
  record?: string;
  verbose?: boolean;
}

export const withProcedureOptions = (command: Command): Command =>
  command
    .option('--dry-run', 'list the steps that would run')
    .option('--verbose', 'show the output of all steps, not only of failed ones')
    .option('--record <file>', 'write the record of this run (see kfs record --help)');

/** `destroy` names the machines whose disks the steps may erase, and `upgrades` lets them change a version. */
export async function operate<T>(
  context: Globals,
  {
    dryRun,
    record,
    verbose = false,
    destroy = [],
    upgrades,
  }: ProcedureFlags & Pick<SeriesOptions, 'destroy' | 'upgrades'>,
  work: (operator: Operator) => Promise<T>,
): Promise<T> {
  assertHere(context.paths.journal);
  loadPlan(context.paths.plan);
  if (dryRun) return work(await readOnlyOperator(context));
  const writeRecord = record === undefined ? undefined : reportFile(record);
  await using runner = await openOrAttach(context);
  const recorder = writeRecord && buildRecord(runner);
  if (recorder) runner.subscribe(recorder.event);
  let after = '';
  runner.subscribe(event => {
    if (event.type === 'run.started') after = findStep(runner.manifest(), event.step)?.chapter ?? '';
  });
  try {
    return await work({
      runner,
      announce: title => teller(context)(`\n${paint('bold', `── ${title}`)}`),
      run: (selection, mode) =>
        showSeries(
          runner,
          selection,
          { mode, destroy, upgrades, keepGoing: mode === 'check' },
          { verbose, part: { after } },
          context,
        ),
    });
  } finally {
    writeRecord?.(`${JSON.stringify(recorder?.end(), null, 1)}\n`);
  }
}

/** A runner would write the journal and the files that follow from the plan, and a dry run writes nothing. */
async function readOnlyOperator({ book, paths }: Globals): Promise<Operator> {
  const manifest = await compileBook(book);
  const cells = readCells({ rules: CLUSTER_RULES, manifest, plan: loadPlan(paths.plan), paths });
  return {
    runner: {
      manifest: () => manifest,
      cells: () => cells,
      cell: (step, subject) => cells.find(cell => cell.step === step && cell.subject === subject),
    },
    run: () => Promise.reject(new Error('a dry run must not run steps')),
  };
}

/** For a dry run. A step that comes back for each machine has a row each time. */
export function cellsText(cells: StagedCell[]): string {
  const stages = [...Map.groupBy(cells, ({ stage }) => stage)].map(([title, its]) => {
    const rows: [string, string][] = [];
    for (const { step, subject } of its) {
      const last = rows.at(-1);
      if (last?.[0] === step) last[1] += ` ${subject}`;
      else rows.push([step, subject]);
    }
    return title ? `${title}:\n${table(rows)}\n` : table(rows);
  });
  return `${stages.join('')}These steps would run. Nothing ran now.`;
}

export const printCells = (context: Globals, cells: StagedCell[]): void =>
  printResult(context, { dryRun: true, cells }, cellsText(cells));

/** `what` is the work in a few words, such as "the renewal". */
export function assertFinished(
  obstacle: Obstacle | undefined,
  what: string,
  advice: Record<string, string> = {},
): void {
  if (!obstacle) return;
  const isStopped = obstacle.kind === 'stopped';
  throw new KfsError(
    isStopped ? 'interrupted' : 'step-failed',
    `${what} isn't finished: ${obstacleInWords(obstacle)}`,
    {
      next: isStopped
        ? 'to continue, run the same command again'
        : (advice[obstacle.cell?.step ?? ''] ?? 'correct that, then run the same command again'),
    },
  );
}

export interface Procedure {
  name: string;
  what: string;
  /** The last line. */
  done: string;
  /** What it works on. An interrupted run goes on only if this is the same. */
  about?: string;
  /** Leaves the other machines alone. */
  only?: string[];
  /** A step that runs first, on the machines that lack it. */
  installs?: string;
  /** Finds the machines that are down and are skipped. A dry run doesn't call it. */
  skip?(): Promise<string[]>;
  /** The next action after a failure, by step. */
  advice?: Record<string, string>;
  /** Runs before the steps, unless it's a dry run. */
  prepare?(): void | Promise<void>;
  /** Runs after the steps, and throws if `done` would be untrue. */
  verify?(): void;
}

const UPGRADE_FIRST = 'run the steps that have changed with `kfs upgrade`, then run the same command again';

export async function runCommand(
  context: Globals,
  flags: ProcedureFlags & { destroy?: string[] },
  { name, what, done, about, only: named, installs, skip, advice, prepare, verify }: Procedure,
): Promise<void> {
  await operate(context, flags, async operator => {
    const progress = new ProcedureProgress(context.paths, name).begin(about);
    const skipped = (!flags.dryRun && (await skip?.())) || [];
    const machines = named ?? loadPlan(context.paths.plan).machines.map(machine => machine.name);
    const only = machines.filter(machine => !skipped.includes(machine));
    const missing = operator.runner
      .cells()
      .filter(
        ({ step, subject, status }) => step === installs && status !== 'done' && only.includes(subject),
      );
    const stage = inOrder(
      cellStage(operator, missing),
      startingOver(operator, stepsOf(operator, name), progress, { commit: COMMITS[name], only }),
    );
    if (flags.dryRun) return printCells(context, stage.cells());
    await prepare?.();
    const obstacle = await stage.run();
    const isBehind = obstacle?.cell && needsUpgrade(operator, obstacle);
    assertFinished(obstacle, what, isBehind ? { [obstacle.cell!.step]: UPGRADE_FIRST } : advice);
    progress.finish();
    verify?.();
    printResult(context, { procedure: name, done: true, ...(skipped.length > 0 && { skipped }) }, done);
  });
}
