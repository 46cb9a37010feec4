/** The reader's volumes, while the cluster takes no backups and the plan doesn't say `backup: none`. */

import { count } from '../../../base/words.ts';
import { BACKUPS_PAGE } from '../../features/backup.ts';
import { STEPS } from '../../known-steps.ts';
import type { Plan } from '../../plan/plan.ts';
import type { Finding } from './model.ts';
import type { Seen } from './seen.ts';
import type { Workstation } from './workstation.ts';

/** The namespaces of the book's examples and lessons. */
const EXAMPLES = /^(book|drill|shutdown-trial|kfs-.*)$/;

export const lacksBackups = (plan: Plan, { built }: Workstation): boolean =>
  !plan.declined?.includes('backup') && !(plan.backup && built.has(STEPS.health.backups));

export function unsavedFaults({ plan, workstation, kubernetes }: Seen): Finding[] {
  const claims = lacksBackups(plan, workstation) ? (kubernetes.value?.claims ?? []) : [];
  const own = claims.filter(({ namespace, backup }) => !EXAMPLES.test(namespace) && backup !== 'no');
  const [first] = own;
  if (!first) return [];
  const example = `${own.length > 1 ? 'such as ' : ''}${first.namespace}/${first.name}`;
  const next = plan.backup
    ? 'Run `kfs run living-with-it/backups`.'
    : 'Add `backup.target` to your plan, and run `kfs run living-with-it/backups`. To do without, write `backup: none`.';
  return [
    { text: `${count(own.length, 'PVC has', 'PVCs have')} no backup: ${example}`, next, cure: BACKUPS_PAGE },
  ];
}
