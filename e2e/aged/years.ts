/** Adds sites and backups to the cluster, and lets `years.sh` leave it alone for three years. */
import { join } from 'node:path';
import { execa } from 'execa';
import type { BookLab } from '../book/book-lab.ts';
import { until } from '../book/trial.ts';
import { SAVE } from './month.ts';

/** The lab has been built up to the step `last`, and saved. */
export async function addSitesAndBackups(lab: BookLab, last: string): Promise<void> {
  // The trial before this one has moved the lab's clock.
  await lab.restore(SAVE, 0);
  await until(() => lab.root('kfs-status'), lab.signal);
  await lab.build('storage-ledger-moves', last);
  for (const server of ['backups', 'applications']) await lab.kfs('lab', server);
  await lab.run('--from', 'backup-cluster', '--to', 'backup-status');
  await lab.run('--from', 'apps-cluster', '--to', 'apps-visit');
}

/** What is wrong; empty when all is as it should be. */
export async function passYears(lab: BookLab): Promise<string[]> {
  const { failed, all } = await execa(join(import.meta.dirname, 'years.sh'), {
    env: { KFS_STATE: lab.state },
    stdout: ['pipe', { file: lab.log, append: true }],
    all: true,
    reject: false,
    cancelSignal: lab.signal,
  });
  return failed ? [all] : [];
}
