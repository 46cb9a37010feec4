/** A rule for plans of the right form: what it looks at, and what it finds. */
import type { PlanPath } from './issue.ts';
import type { Plan } from './plan.ts';

type Partly<T> = T extends (infer Item)[]
  ? (Partly<Item> | undefined)[]
  : T extends object
    ? { [Key in keyof T]?: Partly<T[Key]> }
    : T;

/** A plan of which any part may be missing, because its form was wrong: what is there has the right form. */
export type Draft = Partly<Plan>;

export interface Finding {
  path: PlanPath;
  /** Where to point when the first is a default that nobody wrote. */
  also?: PlanPath;
  what: string;
  next: string;
}

export type Rule = (draft: Draft) => Iterable<Finding>;
