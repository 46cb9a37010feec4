/** A word of a step's attribute `when` is `several`, or the path of a field that the plan must have. Pure. */
import type { Plan } from '../plan.ts';
import type { Step } from './manifest.ts';

export const SEVERAL = 'several';

/** What to tell somebody who asks for a step whose `when` names a field that the plan lacks. */
export interface FieldAdvice {
  /** Follows "is for". */
  cluster: string;
  next: string;
  /** An example of the plan's lines. */
  lines: string;
}

/** By the field's path. */
export type Fields = Record<string, FieldAdvice>;

/** In a list, a key stands for the item with that name. */
const within = (outer: unknown, key: string): unknown =>
  Array.isArray(outer) ? outer.find(item => (item?.name ?? item) === key) : Object(outer)[key];

/** An empty list is as good as none. */
export function isMet(condition: string, plan: Plan): boolean {
  if (condition === SEVERAL) return plan.machines.length > 1;
  const value = condition.split('.').reduce<unknown>(within, plan);
  return Array.isArray(value) ? value.length > 0 : Boolean(value);
}

/** Follows "needs". */
export const conditionWords = (condition: string): string =>
  condition === SEVERAL ? 'several machines' : `${condition} in the plan`;

export function adviceOn(fields: Fields, condition: string): FieldAdvice {
  if (condition === SEVERAL)
    return {
      cluster: 'a cluster of several machines, and the plan has one',
      next: 'add a machine to the plan',
      lines: '',
    };
  return (
    fields[condition] ?? {
      cluster: `a plan with \`${condition}\`, which no plan can have`,
      next: 'run kfs lint',
      lines: '',
    }
  );
}

/** A cluster of one machine has nothing to do for it. */
export const isForSeveral = (step: Step): boolean =>
  step.when?.includes(SEVERAL) || (step.for ?? step.on).startsWith('new');
