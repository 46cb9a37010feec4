/** At which chapter's end a run can begin. Pure. */
import type { Manifest } from '../../../runner/book/manifest.ts';
import type { Selection } from '../../../runner/run/runner.ts';
import { chosenSteps } from '../../../runner/run/series/chosen.ts';
import type { ChapterEnd } from './keys.ts';

/**
 * The ends from which nothing is left out that was asked for, the last first. With nothing named that is any end below
 * the beginning of the run; what is named is to be run, so that only the end just before it counts.
 */
export function possibleBeginnings(
  manifest: Manifest,
  ends: ChapterEnd[],
  selection: Selection,
): ChapterEnd[] {
  const place = new Map(manifest.steps.map(({ id }, index) => [id, index]));
  const chosen = chosenSteps(manifest, selection).map(({ id }) => place.get(id)!);
  const [first, last] = [chosen[0], chosen.at(-1)];
  if (first === undefined || last === undefined) return [];
  const before = ends.filter(({ step }) => place.get(step)! < first);
  const within = ends.filter(({ step }) => place.get(step)! >= first && place.get(step)! <= last);
  return [...before.slice(-1), ...(selection.what.length > 0 ? [] : within)].reverse();
}
