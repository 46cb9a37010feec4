/** Each step as it stands today, and as it was when it ran. Every edition's journal has kept the text and the variables. */

import type { Manifest, Step } from '../../../runner/book/manifest.ts';
import type { JournalView, Recorded } from '../../../runner/journal/journal.ts';
import { hasNothingToUndo } from '../../../runner/run/cells/derive.ts';
import { History, identityByName, type RunRecord } from '../../../runner/run/cells/history.ts';
import { hostOf, subjectsOfStep } from '../../../runner/run/cells/subjects.ts';
import { environmentOf } from '../../../runner/run/environment.ts';
import type { StatePaths } from '../../../runner/state.ts';
import { CLUSTER_RULES } from '../../plan/for-runner.ts';
import type { Plan } from '../../plan/plan.ts';

export interface Version {
  step: Step;
  subject: string;
  host: string;
  variables: Record<string, string>;
  isToday: boolean;
  /** Its last execution, if there was one. A step whose check passed beforehand has none. */
  run?: { order: number; at: number; succeeded: boolean };
}

export interface Sources {
  manifest: Manifest;
  plan: Plan;
  paths: StatePaths;
}

/** The state directory may have moved since a run. */
const LOCATIONS = ['KFS_STATE', 'KFS_PKI', 'KFS_HOME', 'KFS_BOOK'];

/** Those that may have touched the machine. An exercise's damage is no reason for a file. */
export function versionsFor(
  machine: string,
  { manifest, plan, paths }: Sources,
  journal: JournalView,
): Version[] {
  const environment = environmentOf({ plan, rules: CLUSTER_RULES }, paths, { on: 'workstation' }, machine);
  const locations = Object.fromEntries(LOCATIONS.map(name => [name, environment[name] ?? '']));
  const mayTouch = (step: Step, subject: string) =>
    !step.exercise && (subject === machine || (step.on === 'workstation' && /\bssh\b/.test(step.text)));
  const events = [...journal.events()];
  const history = new History(events);
  const applying = manifest.steps.filter(step => !hasNothingToUndo(step, history));
  const today = applying.flatMap(step =>
    subjectsOfStep(step, plan)
      .filter(subject => mayTouch(step, subject))
      .map(subject => ({
        step,
        subject,
        host: hostOf(step, subject),
        variables:
          subject === machine
            ? environment
            : environmentOf({ plan, rules: CLUSTER_RULES }, paths, step, subject),
        isToday: true,
      })),
  );
  const earlier = new Map<string, Version>();
  for (const [order, { started, bootId, finished }] of runsIn(events, history).entries()) {
    const { digest, inputs, subject, at } = started;
    const step = journal.text(digest) as Step | undefined;
    // Steps with the same text share a digest, and the journal keeps only one of them.
    if (!step || !mayTouch(step, subject)) continue;
    const key = JSON.stringify([started.step, digest, subject, inputs]);
    const run =
      bootId === undefined ? earlier.get(key)?.run : { order, at, succeeded: finished?.outcome === 'done' };
    earlier.set(key, {
      step: { ...step, id: started.step },
      subject,
      host: hostOf(step, subject),
      variables: { ...inputs, ...locations },
      isToday: false,
      ...(run && { run }),
    });
  }
  return [...earlier.values(), ...today];
}

/** In their order, without those on an installation that has since been replaced. */
function runsIn(events: Recorded[], history: History): RunRecord[] {
  return events
    .flatMap(({ event }) =>
      event.type === 'run.started' && event.mode !== 'check' ? [history.run(event.run)!] : [],
    )
    .filter(({ finished }) => finished?.outcome !== 'refused')
    .filter(({ identities, started: { subject } }) =>
      [history.identity(subject), identityByName(subject)].some(identity => identities.has(identity)),
    );
}
