import type { Plan } from '../../../plan/plan.ts';
import { VERSIONS } from '../../../plan/versions.ts';
import { ALL, testPlan } from '../../../testing/plan.ts';

export const planOf = (versions: Record<string, string> = {}): Plan => ({
  ...testPlan(ALL, ALL, ALL),
  versions: { ...VERSIONS, ...versions },
});
