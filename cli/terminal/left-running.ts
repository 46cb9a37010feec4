/** What is said when `kfs run` is left while steps are at work, or wait for a person. */

import { shellWord } from '../../base/shell-word.ts';
import type { Step } from '../../runner/book/manifest.ts';
import type { RunStarted } from '../../runner/events.ts';
import { handsAction } from '../../runner/run/attempt/hands-action.ts';
import { CHECKOUT, DEFAULT_STATE, statePaths } from '../../runner/state.ts';
import type { Globals } from '../context.ts';

type Where = Pick<Globals, 'book' | 'paths'>;

/** Steps outlive us; whoever leaves them must know that, and how to end them. Empty when nothing goes on. */
export function leftRunning(runs: RunStarted[], context: Where): string {
  if (runs.length === 0) return '';
  const steps = [...new Set(runs.map(({ step }) => step))].join(' ');
  const lines = runs.map(({ step, subject }) => `${step} is still running on ${subject}.\n`);
  const commands = [
    `  ${kfsLine(context, `run ${steps}`)}    to follow it to the end\n`,
    `  ${kfsLine(context, `stop ${steps}`)}   to end it\n`,
  ];
  return `\n${[...lines, ...commands].join('')}`;
}

/** A `kfs` command line for the same state directory, plan, and book. */
function kfsLine({ book, paths }: Where, words: string): string {
  // Another terminal may lack our KFS_STATE, so what it says is written out, too.
  const isUsual = paths.root === DEFAULT_STATE && !process.env.KFS_STATE;
  const options = [
    ...(isUsual ? [] : ['--state', paths.root]),
    ...(paths.plan === statePaths(paths.root).plan ? [] : ['--plan', paths.plan]),
    ...(book === CHECKOUT ? [] : ['--book', book]),
  ];
  return ['kfs', ...options.map(shellWord), words].join(' ');
}

/** What a person is to do, as the book says it, and how to say that it is done. */
export function handsText(step: Step, subject: string, byLab: boolean): string {
  const action = handsAction(step.text);
  const lines = step.text
    .trimEnd()
    .split('\n')
    .map(line => line.replace(/^#\s?/, ''));
  if (action) lines[0] = lines[0]!.replace(`${action}: `, '');
  const where = subject === 'workstation' ? '' : ` (${subject})`;
  const next = byLab
    ? 'The lab does this for you.'
    : "Press Enter when it is done. The runner also repeats this step's check until it passes.";
  return `⌛ ${step.id}${where}\n${lines.map(line => `    ${line}\n`).join('')}  ${next}\n`;
}
