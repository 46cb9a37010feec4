/** The steps that a run of a route has under a plan. */
import { SEVERAL } from '../../book/conditions.ts';
import { leavesOut } from '../../book/left-out.ts';
import type { Manifest, Step } from '../../book/manifest.ts';
import { isFeature, routeNamed } from '../../book/routes.ts';
import type { Plan } from '../../plan.ts';
import { unmetCondition } from '../cells/subjects.ts';

/** If the route ends before something that a field of the plan asks for, the required steps of a longer one follow. */
export function stepsOfRoute(manifest: Manifest, name: string, plan: Plan | null): string[] {
  const { steps: own } = routeNamed(manifest, name);
  const isAsked = (step: Step) =>
    isFeature(step) && step.when!.some(one => one !== SEVERAL) && !unmetCondition(step, plan);
  const missing = manifest.steps.filter(step => isAsked(step) && !own.includes(step.id));
  if (missing.length === 0) return own;
  const longer = manifest.routes!.find(({ steps }) => missing.every(({ id }) => steps.includes(id)));
  const required = manifest.steps.filter(step => step.kind !== 'show' && !leavesOut('route', step));
  return [...own, ...required.map(({ id }) => id).filter(id => longer?.steps.includes(id) ?? true)];
}
