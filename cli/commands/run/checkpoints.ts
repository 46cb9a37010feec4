/** Restores and saves the lab's checkpoints during a run of the book, and prints what it does. */

import { duration } from '../../../base/duration.ts';
import { KfsError } from '../../../base/errors.ts';
import { type ChapterCheckpoints, holdsAgain } from '../../../cluster/in-lab/checkpoints/chapters.ts';
import { openRunner } from '../../../cluster/operate/open.ts';
import type { ClusterRunner } from '../../../cluster/plan/for-runner.ts';
import type { Selection } from '../../../runner/run/runner.ts';
import { chosenSteps } from '../../../runner/run/series/chosen.ts';
import { type Globals, paint } from '../../context.ts';

const say = (text: string): void => void process.stderr.write(`${text}\n`);

export interface Begun {
  /** Another one than before when the lab was restored: its journal is that of the chapter's end. */
  runner: ClusterRunner;
  /** What is left to run; undefined when that is nothing. */
  selection: Selection | undefined;
  /** Ids of the steps that were asked for and need not run. */
  restored: string[];
}

/**
 * If the machines' disks are empty, restores the last checkpoint whose inputs haven't changed, and waits until its
 * chapter's checks pass.
 */
export async function restoreIfUnchanged(
  checkpoints: ChapterCheckpoints,
  runner: ClusterRunner,
  selection: Selection,
  context: Globals,
): Promise<Begun> {
  const plan = runner.plan();
  const end =
    plan && (await checkpoints.isFor(plan, 'untouched'))
      ? await checkpoints.find(runner.manifest(), plan, selection)
      : undefined;
  if (!plan || !end) return { runner, selection, restored: [] };
  await runner.close();
  await checkpoints.restore(end.state);
  const now = await openRunner(context);
  const { steps, chapters } = now.manifest();
  const done = new Set(steps.slice(0, steps.findIndex(({ id }) => id === end.step) + 1).map(({ id }) => id));
  for (const { slug, title, steps: ids } of chapters)
    if (ids.some(id => done.has(id))) tell(slug, title, context.json);
  const from = performance.now();
  await holdsAgain(now, end);
  say(
    paint('dim', `restored the machines to the end of ${end.title} in ${duration(performance.now() - from)}`),
  );
  const chosen = chosenSteps(now.manifest(), selection, plan).map(({ id }) => id);
  const next = chosen.find(id => !done.has(id));
  return {
    runner: now,
    selection: next === undefined ? undefined : { ...selection, from: next },
    restored: chosen.filter(id => done.has(id)),
  };
}

/** A line for each chapter that is not run. */
function tell(chapter: string, title: string, json: boolean): void {
  const reason = 'nothing that it depends on has changed';
  if (json) process.stdout.write(`${JSON.stringify({ type: 'restored', chapter, reason })}\n`);
  else process.stdout.write(`${paint('green', '✓')} ${title}  ${paint('dim', `restored: ${reason}`)}\n`);
}

/** The run continues even if the checkpoint can't be saved, such as on a full disk. */
export async function saveChapterEnd(
  checkpoints: ChapterCheckpoints,
  runner: ClusterRunner,
  step: string,
  signal?: AbortSignal,
): Promise<void> {
  const begun = performance.now();
  try {
    const end = await checkpoints.save(runner, step, signal, ({ title }) =>
      say(paint('dim', `saving the end of ${title}`)),
    );
    if (!end) return;
    const back = `\`kfs lab back ${end.chapter}\` returns to it`;
    say(paint('dim', `saved the end of ${end.title} in ${duration(performance.now() - begun)}; ${back}`));
  } catch (error) {
    const next = error instanceof KfsError && error.next ? `: ${error.next}` : '';
    say(`the end of the chapter was not saved: ${(error as Error).message}${next}`);
  }
}
