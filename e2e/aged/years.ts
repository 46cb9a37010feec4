/** Adds sites and backups to the cluster, and lets `years.sh` leave it alone for three years. */
import { join } from 'node:path';
import { execa } from 'execa';
import type { BookLab } from '../book/book-lab.ts';
import { SAVE } from './month.ts';

/** What is wrong; empty when all is as it should be. The lab has done the chapter Node. */
export async function leaveAlone(lab: BookLab): Promise<string[]> {
  // The trial before this one has saved the lab, and then moved its clock.
  await lab.restore(SAVE, 0);
  await lab.upTo('one-machine/storage', 'one-machine/node');
  for (const server of ['backups', 'applications']) await lab.kfs('lab', server);
  await lab.run('--from', 'backup-cluster', '--to', 'backup-status');
  await lab.run('--from', 'apps-cluster', '--to', 'apps-visit');
  const { failed, all } = await execa(join(import.meta.dirname, 'years.sh'), {
    env: { KFS_STATE: lab.state },
    stdout: ['pipe', { file: lab.log, append: true }],
    all: true,
    reject: false,
  });
  return failed ? [all] : [];
}
