/** The cluster's plan as the engine uses it. */

import { join } from 'node:path';
import { subjectsOf } from '../../runner/plan.ts';
import type { PlanRules } from '../../runner/plan-rules.ts';
import type { Runner } from '../../runner/run/runner.ts';
import { FEATURES } from '../features/all.ts';
import { assertOwnPlan } from '../state/machines.ts';
import { environmentFor } from './environment.ts';
import { loadPlanIfAny } from './load.ts';
import { noProxyFor } from './no-proxy.ts';
import type { Plan } from './plan.ts';
import { renderState } from './render.ts';
import { contentsOf } from './variables.ts';

export type ClusterRunner = Runner<Plan>;

/** The fewest machines of which one may fail, and the most copies that Ceph keeps. */
const ENOUGH = 3;

export const CLUSTER_RULES: PlanRules<Plan> = {
  fields: Object.assign(
    {},
    ...FEATURES.map(({ field, advice, lessons }) => ({ [field]: advice, ...lessons })),
  ),
  load: paths => loadPlanIfAny(paths.plan),
  environment(plan, paths, subject, on) {
    const env = environmentFor(plan, paths, subject, { on });
    return on === 'workstation' ? { ...env, ...noProxyFor(env, process.env) } : env;
  },
  contentsOf,
  filesOfCheck(text, { plan, pki, mirror }) {
    const places: Record<string, string> = { KFS_PLAN: plan, KFS_PKI: pki, pki, mirror };
    const named = text.matchAll(/\b(KFS_PLAN|KFS_PKI|pki|mirror)\b[}"]*((?:\/[\w.-]+)*)/g);
    return [...named].map(([, place, below]) => join(places[place!]!, below!));
  },
  canLoseOne(plan, absent) {
    const [control, storage] = [subjectsOf(plan, 'control'), subjectsOf(plan, 'storage')];
    const present = (names: string[]) => names.filter(name => !absent.includes(name)).length;
    return (
      present(control) >= Math.max(ENOUGH, control.length) &&
      present(storage) >= Math.min(ENOUGH, storage.length)
    );
  },
  sshConfig: paths => paths.sshConfig,
  assertUsable: (plan, paths) => assertOwnPlan(paths, plan),
  render: renderState,
};
