/** Certificates that expire in two months: there is a notice, and after its command every server has new ones. */
import { stepsThatDeliver } from '../../cluster/operate/testing/delivering.ts';
import { inventory } from '../../cluster/pki/inventory.ts';
import { DAYS_LEFT, makeExpiring } from '../../cluster/pki/testing/expiring.ts';
import { compileBook } from '../../runner/book/compile.ts';
import { CHECKOUT } from '../../runner/state.ts';
import type { BookLab } from '../book/book-lab.ts';
import { soon } from '../book/trial.ts';
import { certificatesInUse, type InUse } from './servers.ts';

/** A kubelet brings a changed Secret to its pods when it looks at them next, and a pod has to read it again. */
const PATIENCE = { timeout: 4 * 60_000, pause: 10_000 };

/** What is wrong with it; empty when all is as it should be. `chapters`: those that the lab has done. */
export async function renew(lab: BookLab, chapters: string[]): Promise<string[]> {
  await installExpiring(lab, chapters);
  const before = await allHave(lab, DAYS_LEFT - 1);

  const { output } = await lab.attempt(['status']);
  if (!/certificates are due for renewal: the first expires in \d+ days\s+→ kfs renew/.test(output))
    return [...before, `kfs status says nothing of certificates that are due:\n${output}`];
  const failed = await lab.problems('renew');
  if (failed.length > 0) return [...before, ...failed];
  const ca = inventory(lab.paths.pki).find(({ file }) => file === 'kubernetes/ca.crt')!;
  return [...before, ...(await allHave(lab, ca.daysLeft))];
}

/** Issues everything but the authorities again, as if that had been long ago, and gives it to the steps of these chapters. */
export async function installExpiring(lab: BookLab, chapters: string[]): Promise<void> {
  const { steps } = await compileBook(CHECKOUT);
  const done = steps.filter(({ chapter }) => chapters.includes(chapter));
  const aged = makeExpiring(lab.plan, lab.paths.pki);
  await lab.run('--force', ...stepsThatDeliver({ steps: done }, aged).map(({ id }) => id));
}

/** Complaints about those that don't have so many days left, once there are none or the time is over. */
const allHave = (lab: BookLab, days: number): Promise<string[]> =>
  soon(async () => others(await certificatesInUse(lab), days), PATIENCE);

/** Complaints about those that do not end in so many days; one that began before midnight may have a day less. */
const others = (certificates: InUse[], days: number): string[] =>
  certificates.length === 0
    ? ['no program uses a certificate']
    : certificates
        .filter(({ daysLeft }) => !(daysLeft === days || daysLeft === days - 1))
        .map(({ what, daysLeft }) => `${what} has a certificate for ${daysLeft} days, not ${days}`);
