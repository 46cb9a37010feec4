/** The manifest and the plan as the page needs them: without texts, which it has, and without paths. */

import type { Manifest, Step } from '../book/manifest.ts';
import { ofLab, type Plan, undecidedOf } from '../plan.ts';
import type { BookInfo, PlanInfo, StepInfo } from '../protocol/messages.ts';
import { STEP_FIELDS } from '../protocol/views.ts';

export function bookInfo(manifest: Manifest): BookInfo {
  return {
    digest: manifest.digest,
    parts: manifest.parts.map(({ slug, title, chapters }) => ({ slug, title, chapters })),
    chapters: manifest.chapters.map(chapter => ({
      ...pick(chapter, ['slug', 'title', 'number', 'part', 'steps']),
      pages: chapter.pages.map(page => pick(page, ['slug', 'title', 'allowMs'])),
    })),
    steps: manifest.steps.map(stepInfo),
    routes: manifest.routes ?? [],
  };
}

const stepInfo = (step: Step): StepInfo => ({
  ...pick(step, STEP_FIELDS),
  digestPrefix: step.digest.slice(0, 12),
  heading: step.heading.text,
  hasCheck: step.check !== undefined,
  hasVariables: step.variables.length > 0,
});

const pick = <T extends object, Key extends keyof T>(from: T, keys: readonly Key[]) =>
  Object.fromEntries(keys.filter(key => key in from).map(key => [key, from[key]])) as Pick<T, Key>;

export function planInfo(plan: Plan | null, { routes = [] }: Manifest): PlanInfo | null {
  if (!plan) return null;
  const machines = plan.machines.map(({ name, address, roles }) => ({ name, address, roles }));
  const needed = [...new Set(routes.flatMap(({ needs = [] }) => needs))];
  return { name: plan.name, machines, lab: ofLab(plan), undecided: undecidedOf(plan, needed) };
}
