/** Certificates that expire in two months: there is a notice, and after its command every server has new ones. */
import { setTimeout as sleep } from 'node:timers/promises';
import { stepsThatDeliver } from '../../cluster/operate/testing/delivering.ts';
import { inventory } from '../../cluster/pki/inventory.ts';
import { DAYS_LEFT, makeExpiring } from '../../cluster/pki/testing/expiring.ts';
import { loadPlan } from '../../cluster/plan/load.ts';
import { compileBook } from '../../runner/book/compile.ts';
import { CHECKOUT } from '../../runner/state.ts';
import type { BookLab } from '../book/book-lab.ts';
import { certificatesInUse, type InUse } from './servers.ts';

/** A kubelet brings a changed Secret to its pods when it looks at them next, and a pod has to read it again. */
const PATIENCE_MS = 4 * 60_000;
const PAUSE_MS = 10_000;

/** What is wrong with it; empty when all is as it should be. `chapters`: those that the lab has done. */
export async function renew(lab: BookLab, chapters: string[]): Promise<string[]> {
  await installExpiring(lab, chapters);
  const before = await soon(lab, DAYS_LEFT - 1);

  const status = await lab.kfs('status');
  const notice = /certificates are due for renewal: the first expires in \d+ days\s+→ (kfs renew)/.exec(
    status.output,
  );
  if (!notice) return [...before, `kfs status says nothing of certificates that are due:\n${status.output}`];
  const run = await lab.kfs(...words(notice[1]!));
  if (run.status !== 0) return [...before, run.output];
  const ca = inventory(lab.paths.pki).find(({ file }) => file === 'kubernetes/ca.crt')!;
  return [...before, ...(await soon(lab, ca.daysLeft))];
}

/** Issues everything but the authorities again, as if that had been long ago, and gives it to the steps of these chapters. */
export async function installExpiring(lab: BookLab, chapters: string[]): Promise<void> {
  const { steps } = await compileBook(CHECKOUT);
  const done = steps.filter(({ chapter }) => chapters.includes(chapter));
  const aged = makeExpiring(loadPlan(lab.paths.plan), lab.paths.pki);
  const { status, output } = await lab.run(
    '--force',
    ...stepsThatDeliver({ steps: done }, aged).map(({ id }) => id),
  );
  if (status !== 0) throw new Error(`the old certificates cannot be installed:\n${output}`);
}

/** Complaints about those that don't have so many days left, once there are none or the time is over. */
async function soon(lab: BookLab, days: number): Promise<string[]> {
  for (const end = Date.now() + PATIENCE_MS; ; await sleep(PAUSE_MS)) {
    const complaints = others(await certificatesInUse(lab), days);
    if (complaints.length === 0 || Date.now() > end) return complaints;
  }
}

/** Complaints about those that do not end in so many days; one that began before midnight may have a day less. */
const others = (certificates: InUse[], days: number): string[] =>
  certificates.length === 0
    ? ['no program uses a certificate']
    : certificates
        .filter(({ daysLeft }) => !(daysLeft === days || daysLeft === days - 1))
        .map(({ what, daysLeft }) => `${what} has a certificate for ${daysLeft} days, not ${days}`);

/** A command as it is printed, without the name of the program. */
const words = (command: string): string[] => command.trim().split(' ').slice(1);
