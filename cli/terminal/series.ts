/** Shows a series in the terminal, passes the keyboard to its steps, and leaves it at Ctrl-C. */

import { setTimeout as sleep } from 'node:timers/promises';
import { KfsError } from '../../base/errors.ts';
import { onInterrupt } from '../../base/interrupt.ts';
import { isGood, type RunEvent } from '../../runner/events.ts';
import { buildRecord } from '../../runner/publish/record-file.ts';
import type { Runner, Selection, SeriesOptions } from '../../runner/run/runner.ts';
import type { Round } from '../../runner/run/series/rounds.ts';
import type { Globals } from '../context.ts';
import { EXIT } from '../exit.ts';
import { onClosedPipe } from './closed-pipe.ts';
import { tellDue } from './due.ts';
import { junit } from './junit.ts';
import { type Keyboard, keyboard, sizeOf } from './keyboard.ts';
import { handsText, leftRunning } from './left-running.ts';
import { LiveRuns } from './live-runs.ts';
import { jsonReporter, type Reporter, terminalReporter } from './report.ts';
import { reportFile } from './report-file.ts';

/** Where a series is told of, and how much. */
export interface ShownFlags {
  junit?: string;
  record?: string;
  verbose?: boolean;
  /** For `kfs check`: a check that passes gets no line, unless `verbose` is set. */
  onlyChanges?: boolean;
  /** Steps that were not run, because a checkpoint has their results. */
  restored?: string[];
  /** It's one of several series, so it has no summary. `after` is the chapter in which the last one ended. */
  part?: { after: string };
}

export function exitCodeOfRound({ results, stopped }: Round): number {
  if (stopped) return EXIT.interrupted;
  return results.every(({ outcome }) => isGood(outcome)) ? EXIT.ok : EXIT.failed;
}

/** Without a selection, nothing runs, and only the reports are written. */
export async function showSeries(
  runner: Runner,
  selection: Selection | undefined,
  options: Omit<SeriesOptions, 'by'>,
  shown: ShownFlags,
  context: Globals,
): Promise<Round> {
  const files = {
    junit: shown.junit === undefined ? undefined : reportFile(shown.junit),
    record: shown.record === undefined ? undefined : reportFile(shown.record),
  };
  const interrupt = new AbortController();
  const onSignal = () => interrupt.abort(new KfsError('interrupted', 'interrupted'));
  onClosedPipe(onSignal);
  const checks =
    shown.onlyChanges && selection ? runner.preview(selection, { ...options, by: 'cli' }).length : undefined;
  const reporter: Reporter = context.json
    ? jsonReporter()
    : terminalReporter(runner.manifest(), shown.verbose ?? false, undefined, shown.part?.after, checks);
  const record = shown.record ? buildRecord(runner) : undefined;
  const live = new LiveRuns();
  const keys = keyboard(runner, live, onSignal);
  const ends = [runner.subscribe(reporter.event), ...(record ? [runner.subscribe(record.event)] : [])];
  ends.push(
    runner.subscribe(event => follow(runner, event, live, keys, reporter)),
    keys.end,
    onInterrupt(onSignal),
  );
  const asked = {
    by: 'cli',
    onStop: onSignal,
    signal: AbortSignal.any([interrupt.signal, options.signal ?? interrupt.signal]),
    size: sizeOf(),
    unattended: !keys.attended,
  };
  try {
    const results = selection ? await runner.series(selection, { ...options, ...asked }) : [];
    const left = interrupt.signal.aborted;
    files.junit?.(junit(runner, results, shown.restored));
    if (record) files.record?.(`${JSON.stringify(record.end(), null, 1)}\n`);
    if (left) await leave(runner, live);
    if (!shown.part || left) reporter.end(results, left);
    if (left) process.stderr.write(leftRunning(live.onHost(), context));
    else if (!shown.part) tellDue(context);
    return { results, stopped: left };
  } finally {
    for (const end of ends) end();
  }
}

function follow(runner: Runner, event: RunEvent, live: LiveRuns, keys: Keyboard, reporter: Reporter): void {
  live.event(event);
  keys.look();
  if (event.type !== 'run.hands' || event.state !== 'waiting') return;
  const run = live.waiting().find(each => each.run === event.run);
  const step = runner.manifest().steps.find(({ id }) => id === run?.step);
  const machine = runner.plan()?.machines.find(({ name }) => name === run?.subject);
  if (run && step) reporter.tell(handsText(step, run.subject, machine?.power === 'lab'));
}

/** Nobody can answer any more: what waits for a person is over. What is at work on a host goes on. */
async function leave(runner: Runner, live: LiveRuns): Promise<void> {
  await Promise.allSettled(live.waiting().map(({ run }) => runner.stop(run, false)));
  for (const deadline = performance.now() + 2000; live.waiting().length > 0 && performance.now() < deadline; )
    await sleep(20);
  await runner.close();
}
