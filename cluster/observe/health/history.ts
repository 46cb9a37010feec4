/** Links to the cluster's own site with graphs and logs. */

import type { Plan } from '../../plan/plan.ts';
import { METRICS_SITE } from '../../plan/sites.ts';
import type { MachineHealth, SiteLink } from './model.ts';

/** By the test of `kfs-status` that each page of the chapter adds. */
const VIEWS = [
  { test: 'metrics', title: 'Graphs', path: 'vmui/#/dashboards' },
  { test: 'logs', title: 'Logs', path: 'select/vmui/' },
];

/** Only those that a machine sends to, so that no link appears before the reader has built its target. */
export function historyOf({ metrics, domain }: Plan, machines: MachineHealth[]): SiteLink[] {
  const tests = machines.flatMap(({ status }) => status?.rows ?? []).map(({ name }) => name);
  return VIEWS.filter(({ test }) => metrics && tests.includes(test)).map(({ title, path }) => ({
    title,
    url: `https://${METRICS_SITE}.${domain}/${path}`,
  }));
}
