/** `kfs exercise`: breaks the lab's cluster, and judges the reader's repair. */

import { Argument, type Command } from 'commander';
import { KfsError } from '../../base/errors.ts';
import { openOrAttach } from '../../cluster/operate/open.ts';
import { CLUSTER_RULES } from '../../cluster/plan/for-runner.ts';
import { loadPlanIfAny } from '../../cluster/plan/load.ts';
import { compileBook } from '../../runner/book/compile.ts';
import type { Exercise } from '../../runner/book/manifest.ts';
import type { RunMode } from '../../runner/events.ts';
import { exerciseWords } from '../../runner/progress.ts';
import { readCells } from '../../runner/run/cells/read-cells.ts';
import { type Globals, globals } from '../context.ts';
import { EXIT } from '../exit.ts';
import { printResult } from '../terminal/result.ts';
import { exitCodeOfRound, showSeries } from '../terminal/series.ts';
import { table } from '../terminal/table.ts';

export function register(cli: Command): void {
  const parent = cli.command('exercise');
  parent
    .command('list', { isDefault: true })
    .description('show the exercises, and which you have solved')
    .action((_flags: object, command: Command) => list(globals(command)));
  const verb = (
    name: string,
    description: string,
    act: (context: Globals, exercise: Exercise, words: string[]) => void | Promise<void>,
  ) =>
    parent
      .command(name)
      .description(description)
      .argument('<name>', 'the exercise')
      .action(async function (this: Command, exercise: string) {
        await act(globals(this), await named(globals(this), exercise), this.processedArgs);
      });
  verb('break', 'break the cluster, and show the symptom', (context, { name, task, fault }) =>
    run(
      context,
      fault,
      'run',
      symptom =>
        `${task}\n\n${symptom}\n\nAfter your repair: kfs exercise check ${name}\nIf you're stuck: kfs exercise hint ${name}`,
    ),
  );
  verb('check', 'test your repair', (context, { solution, cause }) =>
    run(context, solution, 'check', () => `It works again.\n\n${cause}`),
  );
  verb('hint', 'show one of three hints', (context, { name, hints }, [, word]) => {
    const number = Number(word);
    const next =
      number < hints.length
        ? `The next hint: kfs exercise hint ${name} ${number + 1}`
        : `To give up: kfs exercise solve ${name}`;
    printResult(context, { hint: hints[number - 1] }, `${hints[number - 1]}\n\n${next}`);
  }).addArgument(new Argument('[number]', 'which one').choices(['1', '2', '3']).default('1'));
  verb('solve', 'give up: run the solution, and explain the cause', (context, { solution, cause }) =>
    run(context, solution, 'run', () => cause),
  );
}

async function named({ book }: Globals, name: string): Promise<Exercise> {
  const exercise = (await compileBook(book)).exercises?.find(one => one.name === name);
  if (exercise) return exercise;
  throw new KfsError('usage', `the book has no exercise ${name}`, { next: 'list them: kfs exercise' });
}

async function list(context: Globals): Promise<void> {
  const { paths } = context;
  const manifest = await compileBook(context.book);
  const cells = readCells({ rules: CLUSTER_RULES, manifest, plan: loadPlanIfAny(paths.plan), paths });
  const exercises = (manifest.exercises ?? []).map(({ name, title, fault }) => ({
    name,
    title,
    state: cells.find(({ step }) => step === fault)?.exercise ?? 'untried',
  }));
  const rows = table(exercises.map(({ name, state, title }) => [name, state, title]));
  const lines = [rows, exerciseWords(cells), 'To begin one in the lab: kfs exercise break NAME'];
  printResult(context, { exercises }, lines.filter(Boolean));
}

/** `closing` gets the output of the check, if that has passed. */
async function run(
  context: Globals,
  step: string,
  mode: RunMode,
  closing: (output: string) => string,
): Promise<void> {
  if (!loadPlanIfAny(context.paths.plan))
    throw new KfsError('plan-missing', 'exercises run in the lab, and there is no lab yet', {
      next: "start it with `kfs lab up`, then run the exercise's chapter with `kfs run`",
    });
  await using runner = await openOrAttach(context);
  let output = '';
  runner.subscribe(event => {
    if (event.type === 'run.checked') output = event.output.trim();
  });
  const round = await showSeries(runner, { what: [step] }, { mode }, { part: { after: '' } }, context);
  if (round.results.length === 0 && !round.stopped) {
    const { reason } = runner.cells().find(cell => cell.step === step)!;
    throw new KfsError('refused', `this exercise can't run: ${reason}`, {
      next: 'choose another: kfs exercise',
    });
  }
  process.exitCode = exitCodeOfRound(round);
  if (process.exitCode === EXIT.ok) printResult(context, { text: closing(output) }, `\n${closing(output)}`);
}
