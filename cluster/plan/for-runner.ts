/** The cluster's plan as the engine uses it. */

import type { PlanRules } from '../../runner/plan-rules.ts';
import type { Runner } from '../../runner/run/runner.ts';
import { BOOK_FOLDER } from '../../runner/state.ts';
import { FEATURES } from '../features/all.ts';
import { assertOwnPlan } from '../state/machines.ts';
import { environmentFor } from './environment.ts';
import { loadPlanIfAny } from './load.ts';
import { noProxyFor } from './no-proxy.ts';
import type { Plan } from './plan.ts';
import { renderState } from './render.ts';
import { contentsOf } from './variables.ts';

export type ClusterRunner = Runner<Plan>;

export const CLUSTER_RULES: PlanRules<Plan> = {
  fields: Object.assign(
    {},
    ...FEATURES.map(({ field, advice, lessons }) => ({ [field]: advice, ...lessons })),
  ),
  load: paths => loadPlanIfAny(paths.plan),
  environment(plan, paths, subject, on) {
    const env = environmentFor(plan, paths, subject, { checkout: BOOK_FOLDER, on });
    return on === 'workstation' ? { ...env, ...noProxyFor(env, process.env) } : env;
  },
  contentsOf,
  sshConfig: paths => paths.sshConfig,
  assertUsable: (plan, paths) => assertOwnPlan(paths, plan),
  render: (plan, paths) => renderState(plan, paths, { checkout: BOOK_FOLDER }),
};
