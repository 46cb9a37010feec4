/** `kfs status`: the matrix of steps by machines, from the journal. */

import { type Command, Option } from 'commander';
import { assertKnown } from '../../cluster/operate/open.ts';
import type { Manifest } from '../../runner/book/manifest.ts';
import { isNamed } from '../../runner/book/named.ts';
import { stepById } from '../../runner/book/order.ts';
import type { Cell } from '../../runner/events.ts';
import { isComplete } from '../../runner/events.ts';
import { withLink } from '../../runner/journal/link.ts';
import { ofLab, undecidedOf } from '../../runner/plan.ts';
import { exerciseWords, standingOf } from '../../runner/progress.ts';
import { readCells } from '../../runner/run/cells/read-cells.ts';
import { chosenRoute } from '../../runner/run/chosen-route.ts';
import { isUnaskedDrill } from '../../runner/run/series/selection.ts';
import { globals, paint } from '../context.ts';
import { rulesOf } from '../open-book.ts';
import { tellDue } from '../terminal/due.ts';
import { matrixText, SIGN } from '../terminal/matrix.ts';
import { chaptersText, nextText } from '../terminal/standing.ts';

/** Columns of what isn't a terminal. */
const PIPED = 120;

const STATES = `States:
  · todo         the step hasn't run yet
  ▶ running      the step is running
  ✔ done         the step has run, and its last check passed
  ✘ failed       the step or its check failed
  ≠ stale        the step is done, but its text, a value that it uses, or a
                 step that it depends on has changed since
  ~ drifted      the step is done, but its check fails now
  … lost         the connection is lost, and the step continues on its machine
  ↯ interrupted  the machine restarted during the step, or the step was killed
  – skipped      the drill can't be done on a real machine
  ⌛ hands        the step waits for you to do something`;

export function register(cli: Command): void {
  cli
    .command('status')
    .argument('[what...]', 'steps, pages, chapters, or parts (default: your route, or the whole book)')
    .option('--reasons', 'print a line for each step and machine, with the reason for the state')
    .addOption(
      new Option('--chapters', 'print a line for each chapter, with the time that is left').conflicts(
        'reasons',
      ),
    )
    .addHelpText(
      'after',
      `\n${STATES}\n\nThe exit code is 0 if everything shown is done, and 1 otherwise. Drills that\nkfs run would leave out don't count.`,
    )
    .action(async (what: string[], flags: { reasons?: boolean; chapters?: boolean }, command: Command) => {
      const context = globals(command);
      const { compileBook } = await import('../../runner/book/compile.ts');
      const manifest = await compileBook(context.book);
      assertKnown(manifest, what);
      const rules = rulesOf(context);
      const plan = rules.load(context.paths);
      const all = readCells({ rules, manifest, plan, paths: context.paths }).map(cell =>
        withLink(context.paths, cell),
      );
      const route = what.length === 0 ? chosenRoute(manifest, context.paths) : undefined;
      const cells = select(manifest, all, route?.steps ?? what);
      const byStep = Map.groupBy(all, ({ step }) => step);
      const standing = standingOf(
        manifest,
        id => byStep.get(id) ?? [],
        plan && { lab: ofLab(plan), undecided: undecidedOf(plan, route?.needs ?? []) },
        route,
      );
      const named = new Set(manifest.steps.filter(isNamed(manifest, what)).map(({ chapter }) => chapter));
      standing.chapters = standing.chapters.filter(({ slug }) => named.has(slug));
      if (context.json)
        process.stdout.write(`${JSON.stringify(flags.chapters ? standing : cells, null, 2)}\n`);
      else if (flags.reasons) process.stdout.write(cells.map(reasonLine).join(''));
      else {
        const columns = process.stdout.columns || PIPED;
        const table = flags.chapters ? chaptersText(standing) : matrixText(manifest, cells, columns);
        process.stdout.write(`${table}\n${nextText(standing, rules.fields)}`);
        if (all.some(({ exercise }) => exercise && exercise !== 'untried'))
          process.stdout.write(`${exerciseWords(all)}\n`);
      }
      // Steps for machines have no cell while there is no plan; so they are not done either.
      const isUnplanned = !plan && cells.length === 0 && manifest.steps.some(isNamed(manifest, what));
      if (isUnplanned)
        process.stderr.write('there is no plan yet, so there are no machines for these steps\n');
      tellDue(context);
      const isOver = ({ step, status }: Cell) =>
        isComplete(status) ||
        (['todo', 'stale'].includes(status) && isUnaskedDrill(stepById(manifest, step), plan, { what }));
      process.exitCode = !isUnplanned && cells.every(isOver) ? 0 : 1;
    });
}

/** Cells of the named steps, pages, chapters or parts. */
export function select(manifest: Manifest, cells: Cell[], what: string[]): Cell[] {
  const meant = new Set(manifest.steps.filter(isNamed(manifest, what)).map(step => step.id));
  return cells.filter(cell => meant.has(cell.step));
}

const reasonLine = ({ step, subject, status, reason }: Cell): string =>
  `${SIGN[status]} ${step} ${paint('cyan', subject)}  ${status}: ${reason}\n`;
