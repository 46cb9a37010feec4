/** Checks the state that comes back from the cluster. Ceph loses the unflushed writes of a machine that it evicts. */
import { createPrivateKey, X509Certificate } from 'node:crypto';
import { existsSync, lstatSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { KfsError } from '../../../base/errors.ts';
import { problemOfCopy } from '../../../runner/journal/copy.ts';
import { type StatePaths, statePaths } from '../../../runner/state.ts';
import { isDamagedKey } from '../../pki/damage.ts';
import { filesBelow, locate, readIf } from '../../pki/files.ts';
import { parsePlan } from '../../plan/load.ts';
import { checksumOf, isKey } from './state-files.ts';

export function assertSound(draft: string, paths: StatePaths): void {
  const problem = problemOf(statePaths(draft), paths);
  if (problem)
    throw new KfsError(
      'state-broken',
      `the cluster's copy can't be used, so nothing here was replaced: ${problem}`,
    );
}

function problemOf(copy: StatePaths, paths: StatePaths): string | undefined {
  if (!parsePlan(readIf(copy.plan) ?? '', paths.plan).plan) return 'its plan is missing or damaged';
  const damaged = filesBelow(copy.root).find(name => {
    const file = join(copy.root, name);
    if (name.startsWith('journal/') || !lstatSync(file).isFile()) return false;
    return (
      checksumOf(file) !== checksumOf(locate(paths, name)) && (isDamaged(name, file) || !fitsItsPair(file))
    );
  });
  return damaged ? `${damaged} is damaged` : problemOfCopy(copy.journal, paths.journal);
}

export function isDamaged(name: string, file: string): boolean {
  const contents = readFileSync(file);
  if (isKey(name)) return contents.every(byte => byte === 0) || isDamagedKey(name, contents);
  try {
    if (/\.(json|ign)$/.test(name)) JSON.parse(contents.toString());
    return false;
  } catch {
    return true;
  }
}

function fitsItsPair(file: string): boolean {
  const stem = /^(.*)\.(?:crt|key)$/.exec(file)?.[1];
  if (!stem || !existsSync(`${stem}.crt`) || !existsSync(`${stem}.key`)) return true;
  try {
    return new X509Certificate(readFileSync(`${stem}.crt`)).checkPrivateKey(
      createPrivateKey(readFileSync(`${stem}.key`)),
    );
  } catch {
    return false;
  }
}
