/** `kfs run`: the book without a browser. */

import { type Command, Option } from 'commander';
import { KfsError } from '../../base/errors.ts';
import { ChapterCheckpoints } from '../../cluster/in-lab/checkpoints/chapters.ts';
import { forgetCaughtUp } from '../../cluster/operate/join/absent.ts';
import { assertKnown } from '../../cluster/operate/open.ts';
import { impactText } from '../../cluster/operate/upgrade/impact.ts';
import type { Route } from '../../runner/book/manifest.ts';
import { routeNamed } from '../../runner/book/routes.ts';
import { chooseRoute, chosenRoute } from '../../runner/run/chosen-route.ts';
import type { Runner, Selection, SeriesOptions } from '../../runner/run/runner.ts';
import { assertDecided } from '../../runner/run/series/unplanned.ts';
import { type Globals, globals } from '../context.ts';
import { EXIT } from '../exit.ts';
import { assertMachines, sortWords, type Words } from '../machine-words.ts';
import { isOfCluster, openOrAttach } from '../open-book.ts';
import { printPreview } from '../terminal/preview.ts';
import { exitCodeOfRound, type ShownFlags, showSeries } from '../terminal/series.ts';
import { restoreIfUnchanged, saveChapterEnd } from './run/checkpoints.ts';
import { firstPlan } from './run/first-plan.ts';
import { selectionOf } from './run/selection.ts';

interface RunFlags extends ShownFlags {
  from?: string;
  to?: string;
  on?: string[];
  route?: string;
  stale?: boolean;
  drills?: boolean;
  force?: boolean;
  keepGoing?: boolean;
  prove?: boolean;
  twice?: boolean;
  dryRun?: boolean;
  fresh?: boolean;
  save: boolean;
  destroy?: string[];
  lab?: boolean;
}

const HELP = `
Name step ids, chapters (one-machine/etcd), or parts (one-machine), in any
combination. Without a name, the command runs the route that you have chosen
with kfs route, or else the whole book. The first run asks whether you want to
use the lab or your own machines.

The steps run in the book's order, each on all machines that it's for. The
command skips steps whose check already passes. If a step fails on a machine,
the remaining steps skip that machine and continue on the others.

A chapter that the journal has as finished isn't checked again, unless you name
it, or one of its pages or steps. To find and repair drift: kfs check; kfs run

On real machines, drills run only if you name them or their page, or add
--drills. While kfs start runs, it does the work, and the page shows it, too.

In the lab, the command saves each chapter's end. If you start again with empty
disks, it restores the last end that is still up to date.

  kfs run --route see-it-work    build a cluster in the lab, up to its first pod
  kfs run --lab                  run the whole book in the lab
  kfs run one-machine/etcd       run a chapter with all its pages
  kfs run --to etcd-start        run everything from the first page to this step
  kfs run --stale                run the steps that a change has made stale
  kfs run --dry-run              list what would run and why, and what restarts

To prove that the checks can fail, and that a second run changes nothing:
  kfs run --prove && kfs run --twice

Your keyboard input goes to the running step. Ctrl-C leaves the command, and the
step continues. To end the step, use kfs stop.`;

export function register(cli: Command): void {
  cli
    .command('run')
    .argument('[what...]', 'steps, pages, chapters, or parts (default: your route, or the whole book)')
    .option('--from <name>', 'start with this step or chapter')
    .option('--to <name>', 'end after this step or chapter')
    .option('--route <name>', 'choose this route through the book, and run its steps')
    .option('--on <machine...>', 'run steps only for these machines (or workstation)')
    .option('--stale', 'run only stale steps, and new ones that they need')
    .option('--drills', 'also run the drills, which reboot and disturb your machines (in the lab: always)')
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
    .option('--no-save', "don't save the lab at each chapter's end, which takes time and disk space")
    .option('--dry-run', 'list what would run and why, without running it')
    .option('--destroy <machine...>', 'allow steps to destroy something on these machines')
    .option('--junit <file>', 'write a JUnit report')
    .option('--record <file>', 'write the record of this run (see kfs record --help)')
    .option('--verbose', 'show the output of all steps, not only of failed ones (with --dry-run: their text)')
    .addHelpText('after', HELP)
    .action(async (what: string[], flags: RunFlags, command: Command) => {
      process.exitCode = await run(what, flags, globals(command));
    });
}

async function run(what: string[], flags: RunFlags, context: Globals): Promise<number> {
  const { from, to, stale, drills, on, destroy } = flags;
  let runner = await openOrAttach(context);
  try {
    const route = routeFor(runner, what, flags, context);
    const limits = { from, to, stale, drills, ...(route && { route: route.name }) };
    const lab = flags.lab || (route?.lab && (flags.route !== undefined || !runner.plan()));
    const inLab =
      !flags.dryRun && (await chooseMachines(runner, { what, on, destroy }, limits, { lab }, context));
    if (flags.route !== undefined && !flags.dryRun)
      chooseRoute(runner.manifest(), context.paths, flags.route);
    const asked = selectionOf(runner, { what, on, destroy }, limits);
    const leftOut = runner.leftOut(asked.selection);
    if (flags.dryRun) {
      printPreview(runner, asked.selection, { ...flags, mode: seriesOptions(flags).mode }, context);
      tellLeftOut(leftOut);
      return EXIT.ok;
    }
    if (!flags.save && runner.attached)
      process.stderr.write(
        '--no-save has no effect, because kfs start does the work and saves the lab itself.\n',
      );
    const own = inLab ? (runner.plan()?.machines.map(({ name }) => name) ?? []) : [];
    const checkpoints = new ChapterCheckpoints(context.paths, flags.prove ?? false);
    const begun =
      mayBeginLater(flags) && !runner.attached && isOfCluster(runner)
        ? await restoreIfUnchanged(checkpoints, runner, asked.selection, context)
        : { runner, selection: asked.selection, restored: [] };
    runner = begun.runner;
    const saved = flags.save && isOfCluster(runner) ? runner : undefined;
    const options = {
      ...seriesOptions(flags),
      destroy: [...(asked.destroy ?? []), ...own],
      ...(saved && {
        ended: (step: string, signal?: AbortSignal) => saveChapterEnd(checkpoints, saved, step, signal),
      }),
    };
    const shown = { ...flags, restored: begun.restored };
    if (begun.selection && !flags.twice && !context.json) {
      const [cells, chosen] = [runner.cells(), runner.preview(begun.selection)];
      const destroysAgain = (step: string) => flags.force === true || asked.selection.what.includes(step);
      // The engine refuses a new version, so nothing would run.
      if (!chosen.some(({ step, subject }) => runner.cell(step, subject)?.newVersion))
        process.stderr.write(impactText(runner.manifest(), cells, chosen, destroysAgain));
    }
    const code = exitCodeOfRound(await showSeries(runner, begun.selection, options, shown, context));
    tellLeftOut(leftOut);
    if (code !== EXIT.ok) return code;
    await forgetCaughtUp(runner, context.paths);
    // A machine that nobody knew when we began must be in the plan that was written on the way.
    assertMachines({ manifest: runner.manifest(), plan: runner.plan() }, asked.selection.subjects ?? []);
    const isWholeRoute = route && what.length === 0 && !from && !to && !on && !stale;
    if (isWholeRoute) assertDecided(route, runner.plan(), runner.rules.fields);
    if (isWholeRoute && route.ending && !context.json)
      process.stdout.write(`\n${route.ending.title}: ${route.ending.command}\n`);
    return code;
  } finally {
    await runner.close();
  }
}

/** The chosen route counts only if the command says nothing else about which steps it means. */
function routeFor(runner: Runner, what: string[], flags: RunFlags, { paths }: Globals): Route | undefined {
  if (flags.route !== undefined) return routeNamed(runner.manifest(), flags.route);
  const isLimited = what.length > 0 || flags.from || flags.to || flags.stale || flags.drills;
  return isLimited ? undefined : chosenRoute(runner.manifest(), paths);
}

function tellLeftOut(text: string): void {
  if (text) process.stderr.write(`${text}\n`);
}

/** True in the lab, whose disks may be erased: they are files of this state directory. */
async function chooseMachines(
  runner: Runner,
  words: Words,
  limits: Pick<Selection, 'from' | 'to' | 'route'>,
  flags: Pick<RunFlags, 'lab'>,
  context: Globals,
): Promise<boolean> {
  const { what } = sortWords({ manifest: runner.manifest(), plan: runner.plan() }, words);
  assertKnown(runner.manifest(), what);
  if (!isOfCluster(runner)) {
    if (flags.lab) throw new KfsError('usage', 'a runbook has no lab', { next: 'leave out --lab' });
    return false;
  }
  const mayAsk = !context.json && process.stdin.isTTY === true && process.stdout.isTTY === true;
  return firstPlan(runner, { what, ...limits }, { lab: flags.lab ?? false, mayAsk }, context);
}

/** Whether the run may begin at a checkpoint. With `--record`, it can't, because only steps that run are recorded. */
const mayBeginLater = ({ fresh, force, twice, stale, on, record }: RunFlags): boolean =>
  !(fresh || force || twice || stale || on || record);

const seriesOptions = (flags: RunFlags): Omit<SeriesOptions, 'by' | 'signal'> => ({
  mode: flags.force ? 'force' : 'run',
  keepGoing: flags.keepGoing,
  prove: flags.prove,
  twice: flags.twice,
});
