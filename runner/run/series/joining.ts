/**
 * Selects the cells that bring the cluster in line with the machines of the plan, as far as the reader has come in the
 * book. Without new machines, that's what is left after a removal, or for a machine that was off.
 */

import { leavesOut } from '../../book/left-out.ts';
import type { Step } from '../../book/manifest.ts';
import { type Contents, followsMachines } from '../../plan.ts';
import type { Cells } from '../cells/derive.ts';
import { differing, latest } from '../cells/fold.ts';
import { Book, type CellRef, hostOf } from '../cells/subjects.ts';
import type { Core } from '../core.ts';
import { type Closed, closeUnderNeeds } from './closure.ts';
import { reachedSteps } from './reached.ts';

type Rule = (step: Step, ref: CellRef) => boolean;

/** Ask again after the cells have run, because steps make others stale. Nothing waits for the machines that are `off`. */
export function joining(
  core: Pick<Core, 'book' | 'cells' | 'history'>,
  names: string[],
  off: string[] = [],
): Closed {
  const { book } = core;
  const cells = core.cells();
  const others = book.plan?.machines.filter(({ name }) => !names.includes(name)) ?? [];
  const begun = begunMachines(core);
  const absent = others.map(({ name }) => name).filter(name => off.includes(name) || !begun.has(name));
  const members = others.filter(({ name }) => begun.has(name));
  const before = new Book(book.manifest, book.plan && { ...book.plan, machines: members }, book.rules);
  const reached = reachedSteps(core, before);
  // Their turns would wait for a machine that is off.
  const reserves = off.length > 0 ? [] : reserveSteps(book, reached, absent);

  const isForNewMachine: Rule = (step, { subject }) =>
    names.includes(subject) && (reached.has(step.id) || step.undoes !== undefined);
  const appliesOnlyNow: Rule = (step, { subject }) =>
    names.length > 0 && reached.has(step.id) && !before.subjects(step.id).includes(subject);
  const isMissingReserve: Rule = (step, ref) => reserves.includes(step.id) && !latest(cells.folded(ref));
  const listsOtherMachines: Rule = (step, ref) => {
    if (step.kind === 'event' || !cells.isSame(latest(cells.folded(ref))?.digest ?? '', step.digest))
      return false;
    const changed = changedContents(book, cells, step, ref);
    return changed.length > 0 && changed.every(followsMachines);
  };

  // A new machine has nothing to undo that would be worth waiting for a turn.
  const isOptional: Rule = step =>
    leavesOut('join', step) || Boolean(cells.skipped(step) ?? (step.undoes && step.turn));
  const waitsForAbsent: Rule = (step, { subject }) =>
    absent.includes(subject) || (step.allMachines === true && absent.length > 0);
  // A new machine's installation is only checked. Any other work by hand needs somebody who is there.
  const needsHands: Rule = (step, { subject }) =>
    step.handsMs !== undefined && (step.kind === 'event' || !names.includes(subject));
  // Switching on a new machine must not erase or upgrade the others, and restarts only what must know of it.
  const erasesMember: Rule = (step, { subject }) => !names.includes(subject) && step.destroys !== undefined;
  const upgradesMember: Rule = (step, ref) =>
    !names.includes(ref.subject) && changedContents(book, cells, step, ref).includes('build');
  const restartsMember: Rule = (step, ref) =>
    !names.includes(ref.subject) && Boolean(step.turn ?? step.restarts) && !isWanted(ref);

  const any =
    (...rules: Rule[]) =>
    (ref: CellRef) =>
      rules.some(rule => rule(book.step(ref.step)!, ref));
  const isWanted = any(isForNewMachine, appliesOnlyNow, isMissingReserve, listsOtherMachines);
  const isExcluded = any(
    isOptional,
    waitsForAbsent,
    needsHands,
    erasesMember,
    upgradesMember,
    restartsMember,
  );
  const wanted = book
    .cells()
    .filter(ref => isWanted(ref) && !isExcluded(ref) && cells.cell(ref)?.status !== 'done');
  return closeUnderNeeds(book, cells, wanted, isExcluded);
}

/** The steps that let the cluster survive a machine. A join runs them once it can, although the reader hasn't got to them. */
function reserveSteps({ manifest, plan, rules }: Book, reached: Set<string>, absent: string[]): string[] {
  const { reserves = '', volumes = '' } = manifest.hooks;
  if (!plan || !reached.has(volumes) || !rules.canLoseOne?.(plan, absent)) return [];
  return manifest.chapters.flatMap(({ steps }) => steps.slice(0, steps.indexOf(reserves) + 1));
}

/** What the variables hold that have changed since the cell's last proof. */
function changedContents({ rules }: Book, cells: Cells, step: Step, ref: CellRef): (Contents | undefined)[] {
  const proof = latest(cells.folded(ref));
  const names = proof ? differing(rules, proof.inputs, cells.inputs(step, ref.subject)) : [];
  return names.map(name => rules.contentsOf(name));
}

/** The machines on which a step has run. A config on the workstation doesn't count. */
function begunMachines(core: Pick<Core, 'book' | 'cells'>): Set<string> {
  const cells = core.cells();
  const ran = core.book
    .cells()
    .filter(
      ref => hostOf(core.book.step(ref.step)!, ref.subject) === ref.subject && latest(cells.folded(ref)),
    );
  return new Set(ran.map(({ subject }) => subject));
}
