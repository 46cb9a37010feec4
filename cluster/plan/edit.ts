/** How the page Plan and the commands change the file that a person also edits. */

import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { KfsError } from '../../base/errors.ts';
import { replaceFile } from '../../base/replace-file.ts';
import { migratePlan, PLAN_FORMAT } from '../migrations/plan.ts';
import type { PlanPath } from './issue.ts';
import { type ParsedPlan, parsePlan, readPlanText } from './load.ts';
import { withPlanLock } from './lock.ts';
import { valueAt } from './shape.ts';
import { YamlEditor } from './yaml-editor.ts';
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
  const edit = (from: string) =>
    edits.length > 0 ? String(edits.reduce(applyEdit, new YamlEditor(from))) : from;
  const asWritten = edit(text);
  // An edit means what it says today. The file keeps its older format as long as that makes no difference.
  const edited =
    edits.length > 0 && [text, asWritten].some(meansOther) ? edit(migratedText(text)) : asWritten;
  return { text: edited, digest: planDigest(edited), ...parsePlan(edited, file) };
}

const meansOther = (text: string): boolean => migratePlan(plainData(text)).dropped.length > 0;

/** The same plan in today's format. */
export function migratedText(text: string): string {
  const editor = new YamlEditor(text);
  editor.set(['format'], PLAN_FORMAT);
  for (const path of migratePlan(plainData(text)).dropped) editor.remove(path);
  return String(editor);
}

function applyEdit(editor: YamlEditor, edit: PlanEdit): YamlEditor {
  if ('removeMachine' in edit) removeMachine(editor, edit.removeMachine);
  else if ('addMachine' in edit)
    editor.set(['machines', machineNames(editor.data()).length], edit.addMachine);
  else if (edit.value === null || edit.value === undefined) editor.remove(edit.path);
  else editor.set(edit.path, edit.value);
  return editor;
}

function removeMachine(editor: YamlEditor, name: string): void {
  const names = machineNames(editor.data());
  if (!names.includes(name))
    throw new KfsError('refused', `the plan has no machine ${name}`, { next: 'reload the page' });
  // Any other comment may be a heading for several machines, or a machine that is commented out.
  editor.remove(['machines', names.indexOf(name)], comment => {
    const [first, ...others] = comment.trim().split(/[^\w-]+/);
    return first === name && !others.some(word => names.includes(word));
  });
}

/** Read leniently: the text may be wrong in other places, which is what is being corrected. */
export function machineNames(data: unknown): unknown[] {
  const machines = valueAt(data, ['machines']);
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
