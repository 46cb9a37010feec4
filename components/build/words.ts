/** A step's line on the page, in words: where it runs and what to know before pressing Run. */

import { duration, unbroken } from '../../base/duration.ts';
import { againForNewMachines } from '../../cluster/plan/growth.ts';
import type { Step } from '../../runner/book/manifest.ts';

const MACHINES: Record<string, string> = {
  first: 'the first machine',
  new: 'each new machine',
  all: 'every machine',
};

/** `new etcd` is the role `etcd`, of the machines that join. */
const holders = (place: string): string =>
  MACHINES[place] ??
  `${place.startsWith('new ') ? 'each new' : 'every'} machine with the role ${roleOf(place)}`;

const roleOf = (place: string): string => place.replace(/^new /, '');

const COUNTED: Record<string, string> = {
  first: 'once, for the first machine',
  new: 'once for each new machine',
  all: 'once for each machine',
};

/** `Runs on the workstation, once for each machine.` */
export function whereWords(step: Step): string {
  const verb = step.handsMs !== undefined ? 'Done by hand' : step.kind === 'gate' ? 'Must pass' : 'Runs';
  if (step.on !== 'workstation')
    return `${verb} ${step.handsMs !== undefined ? 'at' : 'on'} ${holders(step.on)}.`;
  const place = step.handsMs !== undefined ? 'at the workstation' : 'on the workstation';
  if (!step.for) return `${verb} ${place}.`;
  const each = step.for.startsWith('new ') ? 'each new machine' : 'each machine';
  return `${verb} ${place}, ${COUNTED[step.for] ?? `once for ${each} with the role ${roleOf(step.for)}`}.`;
}

/** What else the reader wants to know first, one short sentence each, without what the whole page is about. */
export function noticeWords(step: Step, page: { several: boolean }): string[] {
  const several = step.when?.includes('several');
  const isSingle = (step.for ?? step.on) === 'first';
  return [
    ...(step.handsMs !== undefined ? [`Takes you about ${duration(step.handsMs)}.`] : []),
    ...(step.destroys ? [`Destroys ${step.destroys}. You confirm it with the machine’s name.`] : []),
    ...(step.reboots ? ['The machine reboots.'] : []),
    ...(several && !page.several ? ['Only in a cluster of several machines.'] : []),
    ...(step.when?.includes('network.devices')
      ? ['Only if your plan lets the cluster assign addresses.']
      : []),
    ...(step.turn !== undefined && !step.installs && !isSingle
      ? [several ? 'One machine at a time.' : 'With several machines, one at a time.']
      : []),
    ...(step.asked && !step.exercise ? ['Runs only if you name it, or with the command on this page.'] : []),
    ...(step.drill && ['event', 'show'].includes(step.kind) && !step.asked
      ? ['A drill: on real machines, it runs only if you ask for it.']
      : []),
    ...(step.either ? ['One of several alternatives.'] : []),
    ...(step.notRun ? ['We haven’t run this step.'] : []),
    ...(step.labOnly ? ['Only in the lab.'] : []),
  ];
}

/** What the runner takes care of, and a reader without it must know. These are no warnings. */
export function hintWords(step: Step): string[] {
  return [
    ...(step.lesson && !step.exercise ? ['Optional lesson.'] : []),
    ...(againForNewMachines(step) ? ['Run it again when you add a machine.'] : []),
    ...(step.installs && step.kind === 'step' ? ['A rerun goes one machine at a time.'] : []),
    ...(step.settleMs > 0 ? [`May need up to ${duration(step.settleMs)} to pass.`] : []),
  ];
}

const NOTICEABLE_MS = 10_000;

/** What the recorded run says of a step; empty when it has none, or nobody had to wait. */
export function recordWords(step: Step, record: StepRecord | undefined): string {
  if (!record) return '';
  if (record.digest !== step.digest) return 'The recorded run used an older text of this step.';
  return record.durationMs < NOTICEABLE_MS ? '' : `Took ${unbroken(record.durationMs)} in the recorded run.`;
}

export interface StepRecord {
  digest: string;
  durationMs: number;
  subject: string;
  output?: string;
}
