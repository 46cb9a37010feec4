/** A lab that was saved a month ago, started again: what was on its disks works, or is renewed, or has ended as it should. */
import type { BookLab } from '../book/book-lab.ts';
import { soon } from '../book/trial.ts';

export const SAVE = 'a-month-ago';
const DAYS = 31;
const DAY_SECONDS = 24 * 60 * 60;
/** Until everything has started and has renewed what it must: the timer of the snapshots waits for up to ten minutes. */
const PATIENCE = { timeout: 15 * 60_000, pause: 10_000 };

/** What is wrong with it; empty when all is as it should be. `chapters`: those whose checks must hold. */
export async function startAfterMonth(lab: BookLab, chapters: string[]): Promise<string[]> {
  const token = await lab.kubectl('create', 'token', 'default', '--duration=1h');
  const lease = await lab.root(`id=$(kfs-etcdctl lease grant 3600 | cut --delimiter=' ' --fields=2)
kfs-etcdctl put /book/saved yesterday --lease="$id" > /dev/null
echo "$id"`);
  await lab.save(SAVE);
  await lab.restore(SAVE, DAYS);

  const wrong: string[] = [];
  const ahead = Number(await lab.root('date +%s')) - Date.now() / 1000;
  if (Math.abs(ahead - DAYS * DAY_SECONDS) > 60) wrong.push(`the machine is ahead by ${ahead} s`);
  wrong.push(...(await soon(() => lab.problems('check', ...chapters), PATIENCE)));
  if (!(await isRefused(lab, token))) wrong.push('a token for an hour still opens the API after a month');
  const fresh = await lab.kubectl('create', 'token', 'default', '--duration=1h');
  if (await isRefused(lab, fresh)) wrong.push('a new token is refused');
  const kept = await lab.root(`kfs-etcdctl lease keep-alive --once ${lease.trim()}
kfs-etcdctl get /book/saved --print-value-only`);
  if (!/keepalived with TTL\(3600\)\s+yesterday/.test(kept)) wrong.push(`etcd has lost a lease:\n${kept}`);
  return wrong;
}

/** Whether the API server says that it does not know who has this token. */
async function isRefused(lab: BookLab, token: string): Promise<boolean> {
  const url = 'https://localhost:6443/api';
  const answer = await lab.root(
    `curl --silent --cacert /etc/kubernetes/pki/ca.crt --header 'Authorization: Bearer ${token}' --output /dev/null --write-out '%{http_code}' ${url}`,
  );
  return answer.trim() === '401';
}
