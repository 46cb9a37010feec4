/** Turns: steps that interrupt a service run on one machine at a time. This file decides which runs those are. */
import { KfsError } from '../../base/errors.ts';
import type { Step } from '../book/manifest.ts';
import { latest } from './cells/fold.ts';
import { type CellRef, hostOf } from './cells/subjects.ts';
import type { Core } from './core.ts';

/** All steps of a step's turn, with its gates. */
export const stepsOfTurn = ({ book }: Core, step: Step): Step[] =>
  step.turn === undefined ? [] : book.manifest.steps.filter(({ turn }) => turn === step.turn);

/** The steps of a turn that run on this machine, without the gates. */
export const workOfTurn = (core: Core, step: Step, subject: string): Step[] =>
  stepsOfTurn(core, step).filter(
    ({ id, kind }) => kind !== 'gate' && core.book.subjects(id).includes(subject),
  );

/** Whether the step was ever proven on the machine's present installation. */
export const wasProven = (core: Core, { id }: Step, subject: string): boolean =>
  latest(core.cells().folded({ step: id, subject })) !== undefined;

/** Whether a run takes away something that the cluster may be using. Then the other machines must be well. */
export function interrupts(core: Core, step: Step, subject: string): boolean {
  if (step.turn === undefined || step.kind === 'gate') return false;
  if (step.drill || wasProven(core, step, subject)) return true;
  if (step.installs || isCatchingUp(core, step, subject)) return false;
  return reconfigures(core, step, subject) || stepsOfTurn(core, step).some(({ kind }) => kind === 'gate');
}

/** Whether a run must be the only one. A step that adds a member to etcd interrupts nothing, but still must. */
export function takesTurn(core: Core, step: Step, subject: string): boolean {
  if (step.turn === undefined || step.kind === 'gate') return false;
  return interrupts(core, step, subject) || !(step.installs || reconfigures(core, step, subject));
}

/** Whether the step restarts a service that another chapter has started on the machine. */
const reconfigures = (core: Core, step: Step, subject: string): boolean =>
  core.book.manifest.steps.some(
    other =>
      other.chapter !== step.chapter &&
      other.restarts?.some(service => step.restarts?.includes(service)) &&
      wasProven(core, other, subject),
  );

/** Whether the machine was installed after the cluster had done this step. */
function isCatchingUp(core: Core, step: Step, subject: string): boolean {
  const { book, history } = core;
  const installation = book.manifest.steps.find(
    one => hostOf(one, subject) === subject && wasProven(core, one, subject),
  );
  const since = installation && core.cells().folded({ step: installation.id, subject }).versions[0]!.seq;
  return book
    .subjects(step.id)
    .some(other => (history.firstProof(step.id, other) ?? Infinity) < (since ?? 0));
}

/**
 * Gives the turn to a machine until the returned function is called. Throws while another machine has it, whatever the
 * step: `etcd-start` and `etcd-join` restart members of the same etcd.
 */
export function claimTurn(core: Core, step: Step, subject: string): () => void {
  const holder = [...core.inTurn, ...leftInTurn(core)].find(other => other.subject !== subject);
  if (holder)
    throw new KfsError(
      'machine-locked',
      `this step runs on one machine at a time, and ${holder.subject} is running \`${holder.step}\``,
      {
        next: 'run the step when that one has ended',
      },
    );
  const claim = { step: step.id, subject };
  core.inTurn.add(claim);
  return () => void core.inTurn.delete(claim);
}

/** Runs of a turn that are at work on their machine, including those that an earlier runner began. */
export const leftInTurn = (core: Core): (CellRef & { run: string })[] =>
  core.history.open().flatMap(({ started, bootId, finished }) => {
    const step = core.book.step(started.step);
    const isPlanned = core.book.subjects(started.step).includes(started.subject);
    return step && isPlanned && bootId !== undefined && !finished && takesTurn(core, step, started.subject)
      ? [started]
      : [];
  });

/** Whether a machine has run a step of the turn, and a later one is still left. */
export function isHalfway(core: Core, step: Step, subject: string): boolean {
  const proven = workOfTurn(core, step, subject).map(({ id }) => core.cells().proven({ step: id, subject }));
  return proven[0] === true && proven.includes(false);
}
