/** Certificates that are due for renewal, said where a person looks anyway: an expired one stops the whole cluster. */
import { count } from '../../base/words.ts';
import { inventory } from '../../cluster/pki/inventory.ts';
import { type Globals, paint } from '../context.ts';

/** Two lines on standard error, or nothing; nothing for programs, which ask `kfs pki show`. */
export function tellDue({ paths, json }: Pick<Globals, 'paths' | 'json'>): void {
  const words = json ? undefined : dueInWords(paths.pki);
  if (words) process.stderr.write(`\n${paint('yellow', words, process.stderr)}\n  → kfs renew\n`);
}

export function dueInWords(pkiDir: string, now = new Date()): string | undefined {
  const due = inventory(pkiDir, now).filter(each => each.due && !each.problem);
  if (due.length === 0) return undefined;
  const left = Math.min(...due.map(({ daysLeft }) => daysLeft));
  const [howMany, first] =
    due.length === 1 ? ['1 certificate is', 'it'] : [`${due.length} certificates are`, 'the first'];
  if (due.some(({ notBefore }) => new Date(notBefore) > now))
    return `${howMany} due for renewal, or this computer's clock is behind: ${first} isn't valid yet`;
  const when =
    left < 0 ? `${first} expired ${count(-left, 'day')} ago` : `${first} expires in ${count(left, 'day')}`;
  return `${howMany} due for renewal: ${when}`;
}
