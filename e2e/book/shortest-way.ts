/** The steps that build a cluster with the book's examples. The lessons and drills would take another hour. */
import { SEVERAL } from '../../runner/book/conditions.ts';
import type { Manifest, Step } from '../../runner/book/manifest.ts';
import { stepById } from '../../runner/book/order.ts';

const LEDGERS = 'many-machines/scale-out-ledger';

/** The lab's choices among alternatives. */
const CHOSEN = ['software-build', 'trust-copies-rehearsed'];
const LEFT_OUT = /proof-(conformance|recovery|first-week)$/;

function isNeeded({ id, kind, page, either, drill, example, lesson, reboots, asked }: Step): boolean {
  if (either !== undefined) return CHOSEN.includes(id);
  const isLesson = kind === 'show' || lesson || reboots || (example && kind === 'event');
  return !isLesson && !asked && !LEFT_OUT.test(page) && (!drill || page === LEDGERS);
}

export function lastStepOf({ chapters }: Pick<Manifest, 'chapters'>, chapter: string): string {
  const last = chapters.find(({ slug }) => slug === chapter)?.steps.at(-1);
  if (last === undefined) throw new Error(`the book has no steps in ${chapter}`);
  return last;
}

/** Their ids, from the first page to the step `last`. */
export const shortestWay = (manifest: Pick<Manifest, 'steps'>, last: string, machines: number): string[] =>
  manifest.steps
    .slice(0, manifest.steps.indexOf(stepById(manifest, last)) + 1)
    .filter(isNeeded)
    .filter(({ when, on }) => machines > 1 || !(when || on.startsWith('new')))
    .map(({ id }) => id);

/** The same for the optional chapters on one machine, whose plan has all their fields. */
export const optionalSteps = (manifest: Pick<Manifest, 'steps'>, lessons: string[] = []): string[] =>
  manifest.steps
    .filter(step => step.chapter.startsWith('living-with-it/') && !step.when?.includes(SEVERAL))
    .filter(step => isNeeded(step) || lessons.includes(step.id))
    .map(({ id }) => id);
