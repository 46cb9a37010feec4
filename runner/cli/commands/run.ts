/** `kfs run`: the book without a browser. */
import { setTimeout as sleep } from 'node:timers/promises';
import { type Command, Option } from 'commander';
import { KfsError } from '../../../base/errors.ts';
import { onInterrupt } from '../../../base/interrupt.ts';
import { forgetCaughtUp } from '../../cluster/join/absent.ts';
import { assertKnown, openRunner } from '../../cluster/open.ts';
import { impactText } from '../../cluster/upgrade/impact.ts';
import { isGood, type RunEvent } from '../../events.ts';
import { ChapterCheckpoints } from '../../lab/checkpoints/chapters.ts';
import { buildRecord } from '../../publish/record-file.ts';
import type { Runner, RunResult, Selection, SeriesOptions } from '../../run/runner.ts';
import { type Globals, globals } from '../context.ts';
import { EXIT } from '../exit.ts';
import { assertMachines, sortWords, type Words } from '../machine-words.ts';
import { onClosedPipe } from '../terminal/closed-pipe.ts';
import { tellDue } from '../terminal/due.ts';
import { junit } from '../terminal/junit.ts';
import { type Keyboard, keyboard, sizeOf } from '../terminal/keyboard.ts';
import { handsText, leftRunning } from '../terminal/left-running.ts';
import { LiveRuns } from '../terminal/live-runs.ts';
import { printPreview } from '../terminal/preview.ts';
import { jsonReporter, type Reporter, terminalReporter } from '../terminal/report.ts';
import { reportFile } from '../terminal/report-file.ts';
import { restoreIfUnchanged, saveChapterEnd } from './run/checkpoints.ts';
import { firstPlan } from './run/first-plan.ts';
import { selectionOf } from './run/selection.ts';

/** Where a series is told of, and how much. */
interface ShownFlags {
  junit?: string;
  record?: string;
  verbose?: boolean;
  /** Steps that were not run, because an earlier run had kept what they make. */
  restored?: string[];
}

interface RunFlags extends ShownFlags {
  from?: string;
  to?: string;
  on?: string[];
  stale?: boolean;
  force?: boolean;
  keepGoing?: boolean;
  prove?: boolean;
  twice?: boolean;
  dryRun?: boolean;
  fresh?: boolean;
  destroy?: string[];
  lab?: boolean;
}

const HELP = `
Name step ids, chapters (one-machine/etcd), or parts (one-machine), in any
combination. Without a name, the command runs the whole book. The first run asks
whether you want to use the lab or your own machines.

The steps run in the book's order, each on all machines that it's for. The
command skips steps whose check already passes. If a step fails on a machine,
the remaining steps skip that machine and continue on the others.

In the lab, the command saves each chapter's end. If you start again with empty
disks, it restores the last end that is still up to date.

  kfs run --lab                  run the whole book in the lab
  kfs run one-machine/etcd       run a chapter with all its pages
  kfs run --to etcd-start        run everything from the first page to this step
  kfs run --stale                run the steps that a change has made stale
  kfs run --dry-run node         show the machine, user, and text of each step

To prove that the checks can fail, and that a second run changes nothing:
  kfs run --prove && kfs run --twice

Your keyboard input goes to the running step. Ctrl-C leaves the command, and the
step continues. To end the step, use kfs stop.`;

export function register(program: Command): void {
  program
    .command('run')
    .description('run steps, chapters, or the whole book without a browser')
    .argument('[what...]', 'steps, pages, chapters, or parts (default: the whole book)')
    .option('--from <name>', 'start with this step or chapter')
    .option('--to <name>', 'end after this step or chapter')
    .option('--on <machine...>', 'run steps only for these machines (or workstation)')
    .option('--stale', 'run only stale steps, and new ones that they need')
    .option('--force', 'also run steps that are already proven')
    .option('--keep-going', "after a failure, continue with steps that don't depend on the failed one")
    .addOption(
      new Option(
        '--prove',
        "require each step's check to fail before the step runs (not for one-time steps)",
      ).conflicts(['twice', 'force']),
    )
    .addOption(
      new Option(
        '--twice',
        'require all checks to pass, so that no step needs to run again (skips read-only steps that have already run)',
      ).conflicts('force'),
    )
    .option('--lab', 'run in the lab, and create the lab first if there is none (steps may erase its disks)')
    .option('--fresh', 'run everything, instead of restoring a saved state of the lab')
    .option('--dry-run', 'show what would run, without running it')
    .option('--destroy <machine...>', 'allow steps to destroy something on these machines')
    .option('--junit <file>', 'write a JUnit report')
    .option('--record <file>', 'write the record of this run (see kfs record --help)')
    .option('--verbose', 'show the output of all steps, not only of failed ones')
    .addHelpText('after', HELP)
    .action(async (what: string[], flags: RunFlags, command: Command) => {
      process.exitCode = await run(what, flags, globals(command));
    });
}

async function run(what: string[], flags: RunFlags, context: Globals): Promise<number> {
  const { from, to, stale, on, destroy } = flags;
  let runner = await openRunner(context);
  try {
    const limits = { from, to, stale };
    const inLab =
      !flags.dryRun && (await chooseMachines(runner, { what, on, destroy }, limits, flags, context));
    const asked = selectionOf(runner, { what, on, destroy }, limits);
    if (flags.dryRun) {
      printPreview(runner, asked.selection, context);
      return EXIT.ok;
    }
    const own = inLab ? (runner.plan()?.machines.map(({ name }) => name) ?? []) : [];
    const kept = new ChapterCheckpoints(context.paths, flags.prove ?? false);
    const begun = mayBeginLater(flags)
      ? await restoreIfUnchanged(kept, runner, asked.selection, context)
      : { runner, selection: asked.selection, restored: [] };
    runner = begun.runner;
    const options = {
      ...seriesOptions(flags),
      destroy: [...(asked.destroy ?? []), ...own],
      ended: (step: string, signal?: AbortSignal) => saveChapterEnd(kept, runner, step, signal),
    };
    const shown = { ...flags, restored: begun.restored };
    if (begun.selection && !flags.twice && !context.json)
      process.stderr.write(
        impactText(
          runner.manifest(),
          runner.cells(),
          runner.preview(begun.selection),
          step => flags.force === true || asked.selection.what.includes(step),
        ),
      );
    const code = await runSeries(runner, begun.selection, options, shown, context);
    if (code !== EXIT.ok) return code;
    await forgetCaughtUp(runner, context.paths);
    // A machine that nobody knew when we began must be in the plan that was written on the way.
    assertMachines({ manifest: runner.manifest(), plan: runner.plan() }, asked.selection.subjects ?? []);
    return code;
  } finally {
    await runner.close();
  }
}

/** True in the lab, whose disks may be erased: they are files of this state directory. */
function chooseMachines(
  runner: Runner,
  words: Words,
  limits: Pick<Selection, 'from' | 'to'>,
  flags: RunFlags,
  context: Globals,
): Promise<boolean> {
  const { what } = sortWords({ manifest: runner.manifest(), plan: runner.plan() }, words);
  assertKnown(runner.manifest(), what);
  const mayAsk = !context.json && process.stdin.isTTY === true && process.stdout.isTTY === true;
  return firstPlan(runner, { what, ...limits }, { lab: flags.lab ?? false, mayAsk }, context);
}

/** Whether the run may begin at the end of a chapter that an earlier one has kept. A record is of all that it names. */
const mayBeginLater = ({ fresh, force, twice, stale, on, record }: RunFlags): boolean =>
  !(fresh || force || twice || stale || on || record);

/** Runs and shows a series that Ctrl-C ends, of nothing without a selection; resolves with the exit code. */
export async function runSeries(
  runner: Runner,
  selection: Selection | undefined,
  options: Omit<SeriesOptions, 'by' | 'signal'>,
  shown: ShownFlags,
  context: Globals,
): Promise<number> {
  const files = {
    junit: shown.junit === undefined ? undefined : reportFile(shown.junit),
    record: shown.record === undefined ? undefined : reportFile(shown.record),
  };
  const interrupt = new AbortController();
  const onSignal = () => interrupt.abort(new KfsError('interrupted', 'interrupted'));
  onClosedPipe(onSignal);
  const reporter: Reporter = context.json
    ? jsonReporter()
    : terminalReporter(runner.manifest(), shown.verbose ?? false);
  const record = shown.record ? buildRecord(runner) : undefined;
  const live = new LiveRuns();
  const keys = keyboard(runner, live, onSignal);
  const ends = [runner.subscribe(reporter.event), ...(record ? [runner.subscribe(record.event)] : [])];
  ends.push(
    runner.subscribe(event => follow(runner, event, live, keys, reporter)),
    keys.end,
    onInterrupt(onSignal),
  );
  const asked = { by: 'cli', signal: interrupt.signal, size: sizeOf(), unattended: !keys.attended };
  try {
    const results = selection ? await runner.series(selection, { ...options, ...asked }) : [];
    const left = interrupt.signal.aborted;
    files.junit?.(junit(runner, results, shown.restored));
    if (record) files.record?.(`${JSON.stringify(record.end(), null, 1)}\n`);
    if (left) await leave(runner, live);
    reporter.end(results, left);
    if (!left) {
      tellDue(context);
      return results.every(result => succeeded(result)) ? EXIT.ok : EXIT.failed;
    }
    process.stderr.write(leftRunning(live.onHost(), context));
    return EXIT.interrupted;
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

const seriesOptions = (flags: RunFlags): Omit<SeriesOptions, 'by' | 'signal'> => ({
  mode: flags.force ? 'force' : 'run',
  keepGoing: flags.keepGoing,
  prove: flags.prove,
  twice: flags.twice,
});

/** Whether a result counts as good. */
const succeeded = ({ outcome }: RunResult): boolean => isGood(outcome);
