/** The steps that a run of a route has under a plan. */
import { SEVERAL } from '../../book/conditions.ts';
import type { Manifest, Step } from '../../book/manifest.ts';
import { isFeature, isRequired, routeNamed } from '../../book/routes.ts';
import { ofLab, type Plan } from '../../plan.ts';
import { unmetCondition } from '../cells/subjects.ts';

/** If the route ends before something that a field of the plan asks for, the required steps of a longer one follow. */
export function stepsOfRoute(manifest: Manifest, name: string, plan: Plan | null): string[] {
  const own = ownSteps(manifest, name, plan);
  const isAsked = (step: Step) =>
    isFeature(step) && step.when!.some(one => one !== SEVERAL) && !unmetCondition(step, plan);
  const missing = manifest.steps.filter(step => isAsked(step) && !own.includes(step.id));
  if (missing.length === 0) return own;
  const longer = manifest.routes!.find(({ steps }) => missing.every(({ id }) => steps.includes(id)));
  const required = manifest.steps.filter(isRequired);
  return [...own, ...required.map(({ id }) => id).filter(id => longer?.steps.includes(id) ?? true)];
}

/** The lab's route may stop within a chapter. Real machines get the rest of it, because its protections may be there. */
function ownSteps(manifest: Manifest, name: string, plan: Plan | null): string[] {
  const { steps, lab } = routeNamed(manifest, name);
  if (!lab || !plan || ofLab(plan)) return steps;
  const last = manifest.steps.findIndex(({ id }) => id === steps.at(-1));
  const rest = manifest.steps
    .slice(last + 1)
    .filter(step => step.chapter === manifest.steps[last]?.chapter && isRequired(step));
  return [...steps, ...rest.map(({ id }) => id)];
}
