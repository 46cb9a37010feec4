/** The manifest and the plan as the page needs them: without texts, which it has, and without paths. */

import type { Manifest, Step } from '../book/manifest.ts';
import { ofLab, type Plan, undecidedOf } from '../plan.ts';
import type { BookInfo, PlanInfo, StepInfo } from '../protocol/messages.ts';

export function bookInfo(manifest: Manifest): BookInfo {
  return {
    digest: manifest.digest,
    parts: manifest.parts.map(({ slug, title, chapters }) => ({ slug, title, chapters })),
    chapters: manifest.chapters.map(({ slug, title, number, part, steps, pages }) => ({
      slug,
      title,
      number,
      part,
      steps,
      pages: pages.map(page => ({ slug: page.slug, title: page.title, allowMs: page.allowMs })),
    })),
    steps: manifest.steps.map(stepInfo),
    routes: manifest.routes ?? [],
  };
}

function stepInfo(step: Step): StepInfo {
  const { id, kind, chapter, page, on, needs, digest, variables, heading, reboots } = step;
  return {
    ...{
      id,
      kind,
      chapter,
      page,
      on,
      needs,
      digest,
      variables,
      heading,
      reboots,
      hasCheck: step.check !== undefined,
    },
    ...(step.for !== undefined && { for: step.for }),
    ...(step.either !== undefined && { either: step.either }),
    ...(step.destroys !== undefined && { destroys: step.destroys }),
    ...(step.handsMs !== undefined && { handsMs: step.handsMs }),
    ...(step.turn !== undefined && { turn: step.turn }),
    ...(step.notRun && { notRun: true }),
    ...(step.when && { when: step.when }),
    ...(step.labOnly && { labOnly: true }),
    ...(step.drill && { drill: true }),
    ...(step.asked && { asked: true }),
    ...(step.lesson && { lesson: true }),
    ...(step.byHand && { byHand: true }),
  };
}

export function planInfo(plan: Plan | null, { routes = [] }: Manifest): PlanInfo | null {
  if (!plan) return null;
  const machines = plan.machines.map(({ name, address, roles }) => ({ name, address, roles }));
  const needed = [...new Set(routes.flatMap(({ needs = [] }) => needs))];
  return { name: plan.name, machines, lab: ofLab(plan), undecided: undecidedOf(plan, needed) };
}
