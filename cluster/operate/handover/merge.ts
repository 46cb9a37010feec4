/** Puts the state that comes back from the cluster in place. After an interruption, it can simply be done again. */
import { existsSync, lstatSync, readFileSync, rmSync, statSync, utimesSync } from 'node:fs';
import { join } from 'node:path';
import { replaceFile } from '../../../base/replace-file.ts';
import type { StatePaths } from '../../../runner/state.ts';
import { filesBehindLinks, filesBelow, locate } from '../../pki/files.ts';
import { checksumOf, isAmong, isArming, isKey, PER_HOST, PLAN, type Receipt } from './state-files.ts';
import { isDamaged } from './verify.ts';

export interface Merged {
  /** Keys that were changed or deleted here meanwhile, and stay so. */
  ownKeys: string[];
  /** A copy of the plan, if it was edited here meanwhile. */
  ownPlan?: string;
}

const JOURNAL = 'journal/journal.sqlite';
const JOURNAL_LOG = `${JOURNAL}-wal`;
const KNOWN_HOSTS = 'ssh/known_hosts';

/** Of two versions of a file, the one that isn't used goes to `workstation/` or `cluster/` in `archive`. */
export function merge(draft: string, paths: StatePaths, receipt: Receipt, archive: string): Merged {
  const here = (name: string) => locate(paths, name);
  const there = (name: string) => join(draft, name);
  const changedHere = (name: string): boolean =>
    receipt.checksums
      ? receipt.checksums[name] !== checksumOf(here(name))
      : existsSync(here(name)) && statSync(here(name)).mtimeMs > Date.parse(receipt.since);

  // The cluster's settings for ssh don't work here, and a second attempt needs ours.
  const differing = filesBelow(draft)
    .filter(
      name => !isAmong(name, [...PER_HOST, 'ssh/config', `${JOURNAL}*`]) && lstatSync(there(name)).isFile(),
    )
    .filter(name => checksumOf(there(name)) !== checksumOf(here(name)));
  // Nobody deletes the root's certificate to replace a key. Without it, missing files count as lost, and come back.
  const deletionsCount = existsSync(here('pki/root/ca.crt'));
  const ownKeys = differing
    .filter(name => isKey(name) && name !== KNOWN_HOSTS && changedHere(name))
    .filter(name => (existsSync(here(name)) ? !isDamaged(name, here(name)) : deletionsCount));
  const incoming = differing.filter(name => !ownKeys.includes(name));
  // A machine that was installed there must not be armed here any more.
  const spent = filesBehindLinks(paths.root, 'os/install').filter(
    name => isArming(name) && !existsSync(there(name)),
  );

  for (const name of ownKeys) copy(there(name), join(archive, 'cluster', name));
  for (const name of [...incoming, ...spent, JOURNAL, JOURNAL_LOG])
    if (existsSync(here(name))) copy(here(name), join(archive, 'workstation', name));
  const ownPlan = incoming.includes(PLAN) && changedHere(PLAN) ? unusedName(`${paths.plan}.mine`) : undefined;
  if (ownPlan) copy(paths.plan, ownPlan);
  if (incoming.includes(KNOWN_HOSTS) && changedHere(KNOWN_HOSTS) && existsSync(paths.knownHosts))
    replaceFile(there(KNOWN_HOSTS), withNewHosts(paths.knownHosts, there(KNOWN_HOSTS)));

  for (const name of spent) rmSync(here(name));
  for (const name of incoming) copy(there(name), here(name));
  // The journal comes last, because it says that the other files exist. SQLite would apply the old log to the new file.
  for (const name of [JOURNAL_LOG, `${JOURNAL}-shm`]) rmSync(here(name), { force: true });
  copy(there(JOURNAL), paths.journal);
  return { ownKeys, ...(ownPlan && { ownPlan }) };
}

/** Keeps the file's times, which some checks compare. Only the owner can read the copy. */
function copy(from: string, to: string): void {
  const { mode, atime, mtime } = statSync(from);
  replaceFile(to, readFileSync(from), mode & 0o700);
  utimesSync(to, atime, mtime);
}

function unusedName(file: string): string {
  let name = file;
  for (let number = 2; existsSync(name); number++) name = `${file}.${number}`;
  return name;
}

/** Our lines, and the cluster's lines about hosts that we don't know. */
function withNewHosts(ours: string, theirs: string): string {
  const linesOf = (file: string) => readFileSync(file, 'utf8').split('\n').filter(Boolean);
  const hostOf = (line: string) => line.split(/[ ,]/)[0];
  const known = new Set(linesOf(ours).map(hostOf));
  return `${[...linesOf(ours), ...linesOf(theirs).filter(line => !known.has(hostOf(line)))].join('\n')}\n`;
}
