/** What follows from one kind of plan. Whoever opens the engine supplies it. */
import type { Fields } from './book/conditions.ts';
import type { Contents, Plan } from './plan.ts';
import type { StatePaths } from './state.ts';

export interface PlanRules<P extends Plan = Plan> {
  /** The optional fields that a step's `when` may name. */
  fields: Fields;
  /** Null while there is none. Throws for an invalid one. */
  load(paths: StatePaths): P | null;
  /** The variables of a step for `subject`, which runs on that machine or on the workstation. */
  environment(
    plan: P | null,
    paths: StatePaths,
    subject: string,
    on: 'machine' | 'workstation',
  ): Record<string, string>;
  contentsOf(variable: string): Contents | undefined;
  /** The workstation's files that a check reads, and that may change without making its step stale. */
  filesOfCheck?(text: string, paths: StatePaths): string[];
  /** Whether enough machines are there for the steps up to the hook `reserves`. */
  canLoseOne?(plan: P, absent: string[]): boolean;
  /** The file for `ssh -F`, or undefined for the user's own configuration. */
  sshConfig(paths: StatePaths): string | undefined;
  /** Throws if the plan must not be used with this state directory. */
  assertUsable(plan: P | null, paths: StatePaths): void;
  /** Writes what follows from the plan into the state directory, and returns the files that changed. */
  render(plan: P | null, paths: StatePaths): string[];
}
