/** Which files of the state directory go to the cluster and come back, and the record of what was sent. */
import { hash } from 'node:crypto';
import { cpSync, existsSync, mkdirSync, readFileSync, realpathSync, rmSync, statSync } from 'node:fs';
import { dirname, join, matchesGlob } from 'node:path';
import { z } from 'zod';
import { readJson, replaceJson } from '../../../base/json-file.ts';
import { copyJournal } from '../../../runner/journal/copy.ts';
import { type StatePaths, statePaths } from '../../../runner/state.ts';
import type { Sums } from '../../../software/sums.ts';
import { brokenLink, filesBehindLinks, locate } from '../../pki/files.ts';
import { relocate } from '../../state/relocate.ts';
import { SHARED } from './bundles.ts';

export const PLAN = 'cluster.yaml';
/** These directories come back, and so does the plan. */
export const RETURNED = ['ssh', 'pki', 'os', 'journal'];
export const SENT = [PLAN, 'state.json', 'admin.kubeconfig', 'newcomer.kubeconfig', 'bin', ...RETURNED];

/** Sockets, locks, and boot files with an address in them: each side has its own. */
export const PER_HOST = [
  'ssh/to-*',
  'journal/owner.*',
  'journal/*-shm',
  'journal/away*',
  'os/install/*.lock',
  'os/network',
];
const NOT_SENT = [
  ...PER_HOST,
  'pki/root/!(*.crt)',
  'pki/root/.*',
  'pki/.restore-*',
  'pki/backup',
  'os/stick.img',
];

/** Whether a pattern matches the file, or a directory above it. */
export const isAmong = (name: string, patterns: string[]): boolean =>
  name !== '.' && (patterns.some(pattern => matchesGlob(name, pattern)) || isAmong(dirname(name), patterns));

/** Without the journal, which SQLite copies, and its thousands of transcripts, which nobody reads there. */
function namesToSend(paths: StatePaths): string[] {
  const others = SENT.filter(name => name !== PLAN && name !== 'journal');
  const names = [PLAN, ...others.flatMap(name => filesBehindLinks(paths.root, name))];
  return names.filter(name => {
    if (isAmong(name, NOT_SENT)) return false;
    const path = locate(paths, name);
    if (!existsSync(path)) throw brokenLink(path);
    return statSync(path).isFile();
  });
}

export const checksumOf = (file: string): string | undefined =>
  existsSync(file) ? hash('sha256', readFileSync(file)) : undefined;

/** Checksums of the files that commands change: the plan, the keys, the armings, and the welcome. */
export function stateChecksums(paths: StatePaths): Sums {
  const names = namesToSend(paths).filter(name => name === PLAN || isKey(name) || isArming(name));
  return Object.fromEntries(names.map(name => [name, checksumOf(locate(paths, name))!]));
}

export const isKey = (name: string): boolean => /^(pki|ssh)\//.test(name) && name !== 'ssh/config';
export const isArming = (name: string): boolean => /^os\/install\/.*\.json$/.test(name);

/** Fills `draft` with the state as the cluster needs it. */
export async function copyState(paths: StatePaths, draft: string): Promise<void> {
  for (const name of RETURNED) mkdirSync(join(draft, name), { mode: 0o700 });
  for (const name of namesToSend(paths)) {
    mkdirSync(dirname(join(draft, name)), { recursive: true, mode: 0o700 });
    cpSync(realpathSync(locate(paths, name)), join(draft, name), { preserveTimestamps: true });
  }
  await relocate([draft], { [paths.root]: SHARED });
  await copyJournal(paths.journal, statePaths(draft).journal);
}

const receiptSchema = z.object({ since: z.string(), checksums: z.record(z.string(), z.string()).optional() });

/** Exists for as long as the cluster may have secrets. */
export type Receipt = z.infer<typeof receiptSchema>;

const receiptFile = ({ journal }: StatePaths): string => join(dirname(journal), 'away.json');

export const hasReceipt = (paths: StatePaths): boolean => existsSync(receiptFile(paths));
export const writeReceipt = (paths: StatePaths, receipt: Receipt) => replaceJson(receiptFile(paths), receipt);
export const removeReceipt = (paths: StatePaths): void => rmSync(receiptFile(paths), { force: true });

/** The receipt of the handover that began at `since`. */
export function readReceipt(paths: StatePaths, since: string): Receipt {
  const receipt = readJson(
    receiptFile(paths),
    receiptSchema,
    'delete the file, then run the same command again',
  );
  return receipt?.since === since ? receipt : { since };
}
