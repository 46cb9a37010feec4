/** What follows from one kind of plan. Whoever opens the engine supplies it. */
import type { Contents, Plan } from './plan.ts';
import type { StatePaths } from './state.ts';

export interface PlanRules<P extends Plan = Plan> {
  /** The variables of a step for `subject`, which runs on that machine or on the workstation. */
  environment(
    plan: P | null,
    paths: StatePaths,
    subject: string,
    on: 'machine' | 'workstation',
  ): Record<string, string>;
  contentsOf(variable: string): Contents | undefined;
  /** Throws if the plan must not be used with this state directory. */
  assertUsable(plan: P | null, paths: StatePaths): void;
  /** Writes the ssh configuration and the environment's file, and returns the files that changed. */
  render(plan: P | null, paths: StatePaths): string[];
}
