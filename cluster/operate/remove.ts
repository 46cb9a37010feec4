/** Takes machines that are gone for good out of the plan and out of the cluster. After any interruption, it goes on. */

import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { KfsError } from '../../base/errors.ts';
import { readJson, replaceJson } from '../../base/json-file.ts';
import { assertHere } from '../../runner/journal/handover.ts';
import type { Runner, Selection } from '../../runner/run/runner.ts';
import { inRounds, type Obstacle, obstacleIn, type Round } from '../../runner/run/series/rounds.ts';
import type { StatePaths, Workspace } from '../../runner/state.ts';
import { planDigest, savePlan } from '../plan/edit.ts';
import { editMachines } from '../plan/edit-machines.ts';
import { loadPlan, readPlanText } from '../plan/load.ts';
import { type Plan, subjectsOf } from '../plan/plan.ts';
import { renderState } from '../plan/render.ts';
import { openOrAttach } from './open.ts';

export interface RemoveOptions {
  /** Leaves the cluster as it is. */
  planOnly: boolean;
  run(runner: Runner, selection: Selection): Promise<Round>;
  tell(line: string): void;
}

export interface Removal {
  obstacle?: Obstacle;
  /** The cluster still has the machines, so the plan has them again. */
  restored?: boolean;
}

export async function removeMachines(
  at: Workspace,
  names: string[],
  { planOnly, run, tell }: RemoveOptions,
): Promise<Removal> {
  const { paths } = at;
  assertHere(paths.journal);
  await using runner = planOnly ? undefined : await openOrAttach(at);
  const seen = readPlanText(paths.plan);
  const before = loadPlan(paths.plan);
  const unfinished = leaving(paths).filter(name => !before.machines.some(machine => machine.name === name));
  const planned = [...new Set(names)].filter(name => !unfinished.includes(name));
  const text = textWithout(seen, paths.plan, before, planned);
  const inCluster = runner && (names.some(name => unfinished.includes(name)) || ranSteps(runner, names));
  if (inCluster && before.machines.length - planned.length === 1) throw lastOne(names);
  const hook = inCluster && hookOf(runner);
  if (hook) replaceJson(leavingFile(paths), [...unfinished, ...planned]);
  const plan = replacePlan(paths, seen, text);
  if (planned.length > 0) tell(`removed ${planned.join(', ')} from the plan`);
  if (!hook) return {};

  runner.setPlan(plan);
  const round = await run(runner, { what: [hook] }).catch(error => {
    replacePlan(paths, text, seen);
    throw error;
  });
  const refusal = obstacleIn(round);
  if (refusal) {
    const goesOn = round.stopped || round.results.some(({ outcome }) => outcome === 'lost');
    if (goesOn || planned.length === 0) return { obstacle: refusal };
    replacePlan(paths, text, seen);
    return { obstacle: refusal, restored: true };
  }
  await runner.forget([...unfinished, ...planned]);
  const obstacle = await inRounds(
    runner,
    () => runner.joining([]),
    cells => run(runner, { what: [], cells }),
  );
  if (!obstacle) rmSync(leavingFile(paths));
  return { obstacle };
}

/** Lists the machines whose removal has begun, because the plan no longer does. */
const leavingFile = ({ install }: StatePaths): string => join(install, 'leaving.json');
const leaving = (paths: StatePaths): string[] =>
  readJson(leavingFile(paths), z.array(z.string()), 'delete the file') ?? [];

function replacePlan(paths: StatePaths, seen: string, text: string): Plan {
  savePlan(paths.plan, text, planDigest(seen));
  const plan = loadPlan(paths.plan);
  renderState(plan, paths);
  return plan;
}

function hookOf(runner: Runner): string {
  const { remove } = runner.manifest().hooks;
  if (remove !== undefined) return remove;
  throw new KfsError('step-unknown', 'the book has no step that takes machines out of the cluster', {
    next: 'name one as `hooks.remove` in book.yaml, or add --plan-only',
  });
}

/** A machine on which no step ever ran isn't in the cluster. */
const ranSteps = (runner: Runner, names: string[]): boolean =>
  runner.cells().some(({ subject, run }) => names.includes(subject) && run !== undefined);

/** The plan's text without these machines. */
function textWithout(seen: string, file: string, before: Plan, names: string[]): string {
  const known = before.machines.map(({ name }) => name);
  const unknown = names.find(name => !known.includes(name));
  if (unknown !== undefined)
    throw new KfsError('usage', `the plan has no machine ${unknown}`, { next: `it has ${known.join(', ')}` });
  const [first] = subjectsOf(before, 'first');
  if (first !== undefined && names.includes(first))
    throw new KfsError('refused', `${first} is the first machine, from which the others are managed`, {
      next: 'replace it under the same name: write the new MAC address into the plan, and install the machine',
    });
  const edits = names.map(removeMachine => ({ removeMachine }));
  return editMachines(seen, edits, file).text;
}

/** etcd and Ceph need the others' consent to every change; a single machine that is left can't have it. */
const lastOne = (names: string[]): KfsError =>
  new KfsError('refused', `without ${names.join(' and ')}, the cluster would have a single machine`, {
    next: 'replace machines under the same names: write the new MAC addresses into the plan, and install them',
  });
