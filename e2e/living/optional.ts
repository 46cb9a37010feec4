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

/**
 * For a suite that expects no alert. With all chapters, a round of the tests each minute takes a seventh of a lab machine's
 * processor. The machines still answer each other, and a reboot brings the minute back.
 */
export async function slowAlertsDown(lab: BookLab): Promise<void> {
  const script = `printf '%s\\n' '[Timer]' OnUnitInactiveSec= OnUnitInactiveSec=10min |
  install -D -m 0644 /dev/stdin /run/systemd/system/kfs-alerts.timer.d/slow.conf
systemctl daemon-reload`;
  await Promise.all(lab.plan.machines.map(({ name }) => lab.root(script, name)));
}
