/** A lab whose plan has every optional chapter. */
import { METRICS_DEFAULTS } from '../../cluster/features/metrics.ts';
import { setInPlan } from '../../cluster/plan/edit.ts';
import type { BookLab } from '../book/book-lab.ts';

/** Starts the lab's servers, too. The plan gets the lessons' sites, and those of `sites`. */
export async function planOptionalChapters(lab: BookLab, ...sites: string[]): Promise<void> {
  const { plan } = lab.paths;
  await lab.kfs('lab', 'applications');
  const all = ['hello', 'news', 'feeds', ...sites].map(name => ({ name, namespace: name }));
  setInPlan(plan, ['applications', 'sites'], all);
  setInPlan(plan, ['operators'], ['cloudnative-pg']);
  setInPlan(plan, ['metrics'], METRICS_DEFAULTS);
  for (const server of ['acme', 'backups', 'alerts', 'gitops']) await lab.kfs('lab', server);
}
