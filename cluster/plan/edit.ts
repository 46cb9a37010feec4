/**
 * The Plan page's way to change the file that a person also edits: only the changed places of the text are
 * replaced, so that comments, order and alignment stay.
 */
import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { KfsError } from '../../base/errors.ts';
import { replaceFile } from '../../base/replace-file.ts';
import { migratePlan, PLAN_FORMAT } from '../migrations/plan.ts';
import type { PlanPath } from './issue.ts';
import { type ParsedPlan, parsePlan, readPlanText } from './load.ts';
import { withPlanLock } from './lock.ts';
import { removePath, setPath } from './splice.ts';
import { plainData } from './yaml-text.ts';

/** A value of null removes the field, or the item of a list; a path one past a list's end adds to it. */
export type PlanEdit =
  | { path: PlanPath; value: unknown }
  | { addMachine: Record<string, unknown> }
  | { removeMachine: string };

export interface Edited extends ParsedPlan {
  text: string;
  /** Of the new text. */
  digest: string;
}

/** What a person saw when he began to edit; `savePlan` refuses when the file is another by then. */
export const planDigest = (text: string): string => createHash('sha256').update(text).digest('hex');

/** In order, each on the result of the one before; the issues are those of the end. Writes nothing. */
export function editPlan(text: string, edits: PlanEdit[], file: string): Edited {
  const edit = (from: string) => edits.reduce(applyEdit, from);
  const asWritten = edit(text);
  // An edit means what it says today. The file keeps its older format as long as that makes no difference.
  const edited =
    edits.length > 0 && [text, asWritten].some(meansOther) ? edit(migratedText(text)) : asWritten;
  return { text: edited, digest: planDigest(edited), ...parsePlan(edited, file) };
}

const meansOther = (text: string): boolean => migratePlan(plainData(text)).dropped.length > 0;

/** The same plan in today's format. */
export function migratedText(text: string): string {
  const { dropped } = migratePlan(plainData(text));
  return dropped.reduce((current, path) => removePath(current, path), setPath(text, ['format'], PLAN_FORMAT));
}

function applyEdit(text: string, edit: PlanEdit): string {
  if ('path' in edit) {
    const empty = edit.value === null || edit.value === undefined;
    return empty ? removePath(text, edit.path) : setPath(text, edit.path, edit.value);
  }
  if ('addMachine' in edit) return setPath(text, ['machines', machineNames(text).length], edit.addMachine);
  const names = machineNames(text);
  const index = names.indexOf(edit.removeMachine);
  // Any other comment may be a heading for several machines, or a machine that is commented out.
  const isOwn = (comment: string): boolean => {
    const [first, ...others] = comment.trim().split(/[^\w-]+/);
    return first === edit.removeMachine && !others.some(word => names.includes(word));
  };
  if (index >= 0) return removePath(text, ['machines', index], isOwn);
  throw new KfsError('refused', `the plan has no machine ${edit.removeMachine}`, { next: 'reload the page' });
}

/** Read leniently: the text may be wrong in other places, which is what is being corrected. */
export function machineNames(text: string): unknown[] {
  const machines = plainData(text).machines;
  return Array.isArray(machines) ? machines.map(machine => machine?.name) : [];
}

/** Replaces the file as a whole, keeping its mode; `seen` is the digest of the text that the edits began from. */
export function savePlan(file: string, text: string, seen: string): void {
  withPlanLock(file, () => {
    assertSavable(file, text, seen);
    replaceFile(file, text);
  });
}

/** Sets one field in the file. */
export function setInPlan(file: string, path: PlanPath, value: unknown): void {
  const seen = readPlanText(file);
  savePlan(file, editPlan(seen, [{ path, value }], file).text, planDigest(seen));
}

/** Writes a first plan. Refuses if another one has appeared, for example while a person answered questions. */
export function createPlan(file: string, text: string, mode: number): void {
  withPlanLock(file, () => {
    assertNoPlan(file);
    replaceFile(file, text, mode);
  });
}

export function assertNoPlan(file: string): void {
  if (existsSync(file) && readPlanText(file).trim() !== '')
    throw new KfsError('refused', `there is a plan already: ${file}`, {
      next: 'edit that plan, or move it away first',
    });
}

function assertSavable(file: string, text: string, seen: string): void {
  const now = readPlanText(file);
  if (planDigest(now) !== seen) {
    throw new KfsError('refused', `${file} has changed since you opened it`, {
      next: 'repeat the command, or reload the page and repeat your change',
    });
  }
  if (text.includes('\ufffd')) {
    throw new KfsError(
      'refused',
      `${file} isn't in UTF-8, so saving it would damage letters in its comments`,
      {
        next: 'save it as UTF-8 in your editor, then repeat your change',
      },
    );
  }
}
