/** From the words of `kfs run` to what it runs. A command line that would run nothing by mistake is refused. */

import { KfsError } from '../../../base/errors.ts';
import { assertKnown } from '../../../cluster/operate/open.ts';
import { adviceOn } from '../../../runner/book/conditions.ts';
import type { Step } from '../../../runner/book/manifest.ts';
import { subjectsOfStep, unmetCondition } from '../../../runner/run/cells/subjects.ts';
import type { Runner, Selection } from '../../../runner/run/runner.ts';
import { chosenSteps } from '../../../runner/run/series/chosen.ts';
import { assertMachines, sortWords, type Words } from '../../machine-words.ts';

export interface Asked {
  selection: Selection;
  /** Machines on which steps that destroy may run. */
  destroy?: string[];
}

export function selectionOf(
  runner: Runner,
  words: Words,
  limits: Pick<Selection, 'from' | 'to' | 'route' | 'stale' | 'drills'>,
): Asked {
  const known = { manifest: runner.manifest(), plan: runner.plan() };
  const { what, on, destroy } = sortWords(known, words);
  assertKnown(known.manifest, [...what, ...[limits.from, limits.to].filter(name => name !== undefined)]);
  const selection: Selection = { what, ...limits, ...(on && { subjects: on }) };
  const steps = chosenSteps(known.manifest, selection);
  const planMayCome = steps.some(step => subjectsOfStep(step, null).length === 0);
  // Only directly behind an option is a word surely a machine. A later one that nobody knows may be a mistyped step.
  const mayCome = planMayCome ? [...(on?.slice(0, 1) ?? []), ...(destroy?.slice(0, 1) ?? [])] : [];
  assertMachines(known, [...(on ?? []), ...(destroy ?? [])], mayCome);
  if (!limits.stale && runner.preview(selection).length === 0 && !runner.leftOut(selection))
    refuseNothing(runner, selection, steps);
  return { selection, ...(destroy && { destroy }) };
}

/** A script would go on as if the steps were done. What has no step at all, and a role that nobody holds, is no mistake. */
function refuseNothing(runner: Runner, { what, subjects }: Selection, steps: Step[]): void {
  const plan = runner.plan();
  if (steps.length > 0 && !plan) {
    const next = 'create a plan with `kfs plan init`';
    throw new KfsError('plan-missing', 'there is no plan, so there is no machine for these steps', { next });
  }
  const named = steps.find(({ id }) => what.includes(id));
  if (!named) return;
  const condition = unmetCondition(named, plan);
  if (condition) {
    const { cluster, next } = adviceOn(runner.rules.fields, condition);
    throw new KfsError('usage', `${named.id} is for ${cluster}`, { next });
  }
  const its = subjectsOfStep(named, plan);
  const wanted = subjects ? `not for ${subjects.join(', ')}` : `but the plan has no such machine`;
  throw new KfsError('usage', `${named.id} is for ${its.join(', ') || named.for || named.on}, ${wanted}`, {
    next:
      its.length > 0
        ? `write \`--on ${its.join(' ')}\`, or leave out --on`
        : 'give a machine that role in the plan',
  });
}
