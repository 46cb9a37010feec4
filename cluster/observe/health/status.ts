/** Runs the book's `kfs-status`, which alone decides whether a machine that answers is well. */

import { plain } from '../../../base/plain-line.ts';
import { lastLine } from '../../../base/words.ts';
import type { Captured, Machine } from '../../../runner/machine/machine.ts';
import type { StatusRow } from './model.ts';

/** `kfs-status` gives each test 20 seconds. While etcd or Ceph is down, several tests use them up. */
const LIMIT_MS = 180_000;
const NO_REPORT = 'no report, so the test may have run out of time';
const ABSENT = 'kfs-status is not installed';

/** An ordinary user's PATH lacks the directory. */
const SCRIPT = `program=$(PATH=$PATH:/usr/local/sbin command -v kfs-status) || { echo '${ABSENT}'; exit 0; }
sudo -n "$program"`;

/** null: the machine hasn't got to the chapter that installs `kfs-status`. */
export type Status = StatusRow[] | null;

/** The name of the row that reports a failure of `kfs-status` itself. */
export const ITSELF = 'kfs-status';

/** The tests that give the same result on every machine that has their keys. */
export const OF_CLUSTER = [
  'acme',
  'backup',
  'ceph',
  'databases',
  'gitops',
  'logs',
  'metrics',
  'pods',
  'quotas',
  'unsaved',
  'websites',
];

export const askStatus = async (machine: Machine, signal: AbortSignal): Promise<Status> =>
  parseStatus(await machine.capture(SCRIPT, {}, LIMIT_MS, signal));

export function parseStatus({ output, status, timedOut }: Captured): Status {
  if (output.trim() === ABSENT) return null;
  const rows = [...output.matchAll(/^(ok|BAD) +(\S+)([^\n]*)/gm)].map(([, word, name = '', text = '']) => ({
    name: plain(name),
    ok: word === 'ok',
    text: plain(text) || (word === 'ok' ? '' : NO_REPORT),
  }));
  const failure = (text: string) => [...rows, { name: ITSELF, ok: false, text }];
  if (timedOut) return failure(`no result within ${LIMIT_MS / 1000} seconds`);
  const isExplained = rows.length > 0 && (status === 0 || rows.some(({ ok }) => !ok));
  return isExplained ? rows : failure(plain(lastLine(output)) || `no output, and the exit code is ${status}`);
}
