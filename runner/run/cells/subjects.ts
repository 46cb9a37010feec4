/** Which subjects a step has under a plan, and on which host it runs for one. Pure. */

import { isMet } from '../../book/conditions.ts';
import type { Condition, Manifest, Step } from '../../book/manifest.ts';
import { ofLab, type Plan, subjectsOf } from '../../plan.ts';
import type { PlanRules } from '../../plan-rules.ts';

/** A step for a subject. */
export interface CellRef {
  step: string;
  subject: string;
}

/** Names a cell in a map or a set. */
export const keyOf = ({ step, subject }: CellRef): string => `${step} ${subject}`;

export const unmetCondition = ({ when }: Pick<Step, 'when'>, plan: Plan | null): Condition | undefined =>
  when?.find(condition => !plan || !isMet(condition, plan));

/** With no plan only the workstation's own steps have one; with one machine, what is for several has none. */
export function subjectsOfStep(step: Pick<Step, 'on' | 'for' | 'when'>, plan: Plan | null): string[] {
  if (unmetCondition(step, plan)) return [];
  if (step.on === 'workstation' && step.for === undefined) return ['workstation'];
  return plan ? subjectsOf(plan, step.on === 'workstation' ? step.for! : step.on) : [];
}

export const hostOf = (step: Pick<Step, 'on'>, subject: string): string =>
  step.on === 'workstation' ? 'workstation' : subject;

/** The book as the engine looks things up in it. */
export class Book {
  readonly manifest: Manifest;
  readonly plan: Plan | null;
  readonly rules: PlanRules;
  readonly #steps: Map<string, Step>;
  readonly #subjects = new Map<string, string[]>();
  readonly #groups = new Map<string, Step[]>();

  constructor(manifest: Manifest, plan: Plan | null, rules: PlanRules) {
    this.manifest = manifest;
    this.rules = rules;
    this.plan = plan;
    this.#steps = new Map(manifest.steps.map(step => [step.id, step]));
    for (const step of manifest.steps) {
      this.#subjects.set(step.id, subjectsOfStep(step, plan));
      if (step.either) this.#groups.set(step.either, [...(this.#groups.get(step.either) ?? []), step]);
    }
  }

  step(id: string): Step | undefined {
    return this.#steps.get(id);
  }

  subjects(id: string): string[] {
    return this.#subjects.get(id) ?? [];
  }

  /** Every cell, in the book's order. */
  cells(): CellRef[] {
    return this.manifest.steps.flatMap(step =>
      this.subjects(step.id).map(subject => ({ step: step.id, subject })),
    );
  }

  /** Whether a step is a drill that only lab machines can do, and the plan has others. */
  skips({ drill, labOnly }: Step): boolean {
    return drill === true && labOnly === true && !ofLab(this.plan);
  }

  /** Whether a step is only for the lab, and the plan has real machines. What it did in a lab then doesn't count. */
  isRehearsal(id: string): boolean {
    return this.step(id)?.labOnly === true && this.plan !== null && !ofLab(this.plan);
  }

  /** The steps with this `either`. */
  group(name: string): Step[] {
    return this.#groups.get(name) ?? [];
  }

  /** The alternatives of a step, itself among them; itself alone without `either`. */
  alternatives(step: Step): Step[] {
    return step.either ? (this.#groups.get(step.either) ?? [step]) : [step];
  }
}
