/** A kubeconfig for programs that know nothing of the book. */
import { existsSync, mkdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { stringify } from 'yaml';
import { KfsError } from '../../base/errors.ts';
import type { StatePaths } from '../../runner/state.ts';
import { ofLab, type Plan } from '../plan/plan.ts';

/** A lab's port belongs to that lab, so its file stays out of saved chapters, which other labs restore. */
export const defaultKubeconfig = (paths: StatePaths, plan: Plan): string =>
  join(ofLab(plan) ? paths.lab : paths.root, 'kubeconfig');

/** The file names the keys instead of containing them, so it holds no secret, and stays valid after a renewal. */
export function renderKubeconfig(paths: StatePaths, plan: Plan, server: string): string {
  const cluster = { server, 'certificate-authority': inPki(paths, CA) };
  const keys = {
    'client-certificate': inPki(paths, 'people/admin.crt'),
    'client-key': inPki(paths, 'people/admin.key'),
  };
  return render(plan, cluster, 'admin', keys);
}

/** For another computer, so it refers to no file. */
export function renderTokenKubeconfig(
  paths: StatePaths,
  plan: Plan,
  server: string,
  { account, namespace, token }: { account: string; namespace: string; token: string },
): string {
  const cluster = { server, 'certificate-authority-data': readFileSync(inPki(paths, CA), 'base64') };
  return render(plan, cluster, account, { token }, namespace);
}

const CA = 'kubernetes/ca.crt';

function inPki(paths: StatePaths, file: string): string {
  const path = join(paths.pki, file);
  if (existsSync(path)) return path;
  throw new KfsError('pki-refused', `${path} is missing`, {
    next: 'follow the chapter "Certificate authorities", or restore your keys with `kfs pki restore`',
  });
}

/** The order of the keys is fixed, because an existing file is compared with this text. */
function render(
  { name, api }: Plan,
  { server, ...trust }: { server: string },
  login: string,
  credentials: object,
  namespace?: string,
): string {
  const user = `${login}@${name}`;
  return stringify({
    apiVersion: 'v1',
    kind: 'Config',
    clusters: [{ name, cluster: { server, 'tls-server-name': api.name, ...trust } }],
    users: [{ name: user, user: credentials }],
    contexts: [{ name: user, context: { cluster: name, user, namespace } }],
    'current-context': user,
  });
}

/** Never replaces a file. One that has this text already is no mistake. */
export function createKubeconfig(file: string, text: string): void {
  // Reading a pipe or a terminal would never end.
  if (existsSync(file) && !statSync(file).isFile())
    throw new KfsError('refused', `${file} isn't a regular file`, { next: 'name a new file, or none' });
  try {
    if (existsSync(file) && readFileSync(file, 'utf8') === text) return;
    mkdirSync(dirname(file), { recursive: true, mode: 0o700 });
    writeFileSync(file, text, { flag: 'wx', mode: 0o600 });
  } catch (cause) {
    const { code } = cause as NodeJS.ErrnoException;
    if ((cause as NodeJS.ErrnoException).syscall === 'write') rmSync(file);
    if (existsSync(file))
      throw new KfsError('refused', `${file} exists, and has other contents`, {
        next: 'name another file, because this one may have your only login to other clusters. KUBECONFIG can list several, with colons between them',
      });
    throw new KfsError('refused', `${file} can't be written (${code})`, { next: 'name another file', cause });
  }
}
