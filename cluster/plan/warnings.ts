/** What a valid plan probably doesn't mean. It may work all the same, so it isn't refused. */

import { placeOf, readSource } from '../../base/yaml-source.ts';
import { FEATURES } from '../features/all.ts';
import { formatOf, migratePlan, PLAN_FORMAT } from '../migrations/plan.ts';
import type { PlanIssue } from './issue.ts';
import type { Plan } from './plan.ts';
import type { Finding } from './rule.ts';

export function planWarnings(plan: Plan, text: string, file: string, more: Finding[] = []): PlanIssue[] {
  const source = readSource(text, file);
  return [
    ...FEATURES.flatMap(({ warnings = [] }) => warnings.flatMap(warn => warn(plan))),
    ...droppedFields(source.data),
    ...more,
  ].map(finding => ({
    ...finding,
    place: placeOf(source, finding.path),
  }));
}

const droppedFields = (written: unknown): Finding[] =>
  migratePlan(written).dropped.map(path => ({
    path,
    what: `in a plan of format ${formatOf(written)}, this value of ${path.join('.')} has no effect`,
    next: `delete the line. To make it count, add the line \`format: ${PLAN_FORMAT}\``,
  }));
