/** For the tests: state directories with the keys of the lab's plan, and verifiers that share no code with us. */
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after } from 'node:test';
import { withLockSync } from '../../../base/lock.ts';
import { type StatePaths, statePaths } from '../../../runner/state.ts';
import { lab } from '../../testing/plan.ts';
import { catalogue } from '../catalogue.ts';
import { issue, newStamp, publicHalf } from '../certificate.ts';
import type { Certificate } from '../entry.ts';
import { filesBelow } from '../files.ts';
import { init } from '../init.ts';
import { newKey } from '../keys.ts';

const folders: string[] = [];
after(() => {
  for (const folder of folders) rmSync(folder, { recursive: true, force: true });
});

/** An empty state folder that is deleted after the file's tests. */
export function emptyState(): StatePaths {
  const folder = mkdtempSync(join(tmpdir(), 'kfs-pki-'));
  folders.push(folder);
  return statePaths(folder);
}

let made: StatePaths | undefined;

/** The keys take seconds, so all files of one `kfs test` share them. */
function original(): StatePaths {
  const shared = process.env.KFS_TEST_FOLDER;
  const state = shared ? statePaths(join(shared, 'full-state')) : emptyState();
  mkdirSync(state.root, { recursive: true, mode: 0o700 });
  if (shared)
    withLockSync(
      join(shared, 'full-state.lock'),
      () => existsSync(state.sshKey) || init(lab(), state),
      300_000,
    );
  else init(lab(), state);
  return state;
}

/** A copy of a state folder in which everything of the lab's plan has been made. */
export function fullState(): StatePaths {
  made ??= original();
  const copy = emptyState();
  execFileSync('cp', ['--archive', `${made.root}/.`, copy.root]);
  return copy;
}

/** A certificate that the program would never make, signed with the key of an authority. Returns its file. */
export function forged(pki: string, name: string, change: Partial<Certificate> & { issuer: string }): string {
  const read = (ending: string) => readFileSync(join(pki, `${change.issuer}.${ending}`), 'utf8');
  const [entry, key, signer] = [
    { ...LEAVES[0]!, ...change },
    newKey(2048),
    { certificate: read('crt'), key: read('key') },
  ];
  const stamp = newStamp(entry, new Date(), signer.certificate);
  writeFileSync(join(pki, `${name}.crt`), issue(entry, publicHalf(key), signer, stamp));
  writeFileSync(join(pki, `${name}.key`), key);
  return join(pki, `${name}.crt`);
}

export const CERTIFICATES = catalogue(lab()).filter(entry => entry.kind === 'certificate');
export const LEAVES = CERTIFICATES.filter(({ authority }) => !authority);
export const AUTHORITIES = ['etcd/ca', 'kubernetes/ca', 'front-proxy/ca', 'services/ca'];

export const refused = (message: RegExp) => ({ code: 'pki-refused', message, next: /./ });

/** Path to everything that a change would show in: contents, mode, time of change. */
export const picture = (folder: string): Record<string, string> =>
  Object.fromEntries(
    filesBelow(folder).map(file => {
      const { mode, mtimeNs, ino } = statSync(join(folder, file), { bigint: true });
      return [file, `${mode.toString(8)} ${mtimeNs} ${ino} ${readFileSync(join(folder, file), 'utf8')}`];
    }),
  );

/** Output of openssl, or its complaint; `ok` tells which. */
export function openssl(...args: string[]): { ok: boolean; output: string } {
  const { status, stdout, stderr } = spawnSync('openssl', args, { encoding: 'utf8', input: '' });
  return { ok: status === 0, output: stdout + stderr };
}
