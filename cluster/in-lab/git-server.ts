/** The lab's Git server: OpenSSH with one bare repository, which the reader may write and the deploy key may only read. */
import { existsSync, mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { KfsError } from '../../base/errors.ts';
import { replaceFile } from '../../base/replace-file.ts';
import { Lab, type Report } from '../../lab/lab.ts';
import { LabServer } from '../../lab/servers.ts';
import type { StatePaths } from '../../runner/state.ts';
import { unshareProgram } from '../../software/builder/namespaces.ts';
import { builtFile } from '../../software/built-file.ts';
import { ROOT_FILE } from '../../software/component.ts';
import { knownHost } from '../features/gitops.ts';
import { setInPlan } from '../plan/edit.ts';
import { loadPlan } from '../plan/load.ts';
import type { Plan } from '../plan/plan.ts';
import { assertOfLab } from './applications.ts';

const PORT = 2222;
const REPOSITORY = '/srv/apps.git';

/** The name of the chapter's site, and of its namespace. */
const SITE = 'feeds';

/**
 * The server runs in Debian's own files, so that the workstation needs no sshd. As root, sshd would switch to users that
 * the lab lacks, so it runs as `git`.
 */
const START = `set -e
mount --rbind /dev root/dev
mount --bind srv root/srv
exec "$0" --user --map-user=1000 --map-group=1000 --root=root /usr/sbin/sshd -D -e -f /srv/sshd_config`;

export interface GitServerStatus {
  state: 'on' | 'off';
  folder: string;
  repository: string;
  /** False for a plan that names another repository, and keeps that. */
  inPlan: boolean;
  /** The reader's clone. */
  clone: string;
}

export async function setGitServer(
  paths: StatePaths,
  state: GitServerStatus['state'],
  report: Report,
): Promise<GitServerStatus> {
  const plan = loadPlan(paths.plan);
  const lab = new Lab(paths.lab);
  const server = new LabServer(lab.paths, 'gitops');
  const address = plan.network.workstation;
  const repository = `ssh://git@${address}:${PORT}${REPOSITORY}`;
  const clone = join(paths.work, 'gitops');
  const inPlan = plan.gitops ? plan.gitops.repository === repository : state === 'on';
  const status = { state, folder: server.folder, repository, inPlan, clone };
  if (state === 'off') {
    await server.switchOff();
    return status;
  }
  assertOfLab(plan, 'gitops', 'GitOps with Flux');
  if (!plan.applications)
    throw new KfsError('usage', 'GitOps builds on the chapter "Your applications"', {
      next: 'begin with: kfs lab applications',
    });
  const keeperPid = await lab.insidePid();
  const archive = await builtFile('git-server', ROOT_FILE, report);
  await server.switchOff();
  await unpack(archive, join(server.folder, 'root'));
  const hostKey = await configure(server.folder, address, join(paths.pki, 'gitops'));
  const argv = [unshareProgram(), '--mount', 'sh', '-c', START, unshareProgram()];
  await server.switchOn(keeperPid, { argv, address, port: PORT });
  if (!inPlan) return status;
  const gitops = { repository, hostKey, branch: 'main', namespaces: [SITE] };
  addToPlan(paths, plan, gitops);
  replaceFile(join(server.folder, 'known_hosts'), `${knownHost({ gitops })}\n`);
  await cloneForReader(clone, repository, server.folder, lab.paths.connect);
  return status;
}

async function unpack(archive: string, root: string): Promise<void> {
  rmSync(root, { recursive: true, force: true });
  for (const name of ['dev', 'srv']) mkdirSync(join(root, name), { recursive: true });
  await execa('tar', ['--extract', '--no-same-owner', `--file=${archive}`, `--directory=${root}`]);
  replaceFile(join(root, 'etc/passwd'), 'git:*:1000:1000::/srv:/usr/bin/git-shell\n');
  replaceFile(join(root, 'etc/group'), 'git:*:1000:\n');
}

/** Returns the public host key. */
async function configure(folder: string, address: string, deployKeys: string): Promise<string> {
  const served = join(folder, 'srv');
  mkdirSync(served, { recursive: true });
  mkdirSync(deployKeys, { recursive: true, mode: 0o700 });
  await execa('git', ['init', '--quiet', '--bare', '--initial-branch=main', join(folder, REPOSITORY)]);
  const authorized = [
    `restrict,command="git-upload-pack '${REPOSITORY}'" ${await publicKey(join(deployKeys, 'id_ed25519'))}`,
    `restrict ${await publicKey(join(folder, 'reader'))}`,
  ];
  replaceFile(join(served, 'authorized_keys'), `${authorized.join('\n')}\n`);
  const config = [
    `ListenAddress ${address}:${PORT}`,
    'HostKey /srv/host',
    'AuthorizedKeysFile /srv/authorized_keys',
    'AuthenticationMethods publickey',
    // The lab's own probe connects without logging in.
    'PerSourcePenalties no',
    'StrictModes no',
    'PidFile none',
  ];
  replaceFile(join(served, 'sshd_config'), `${config.join('\n')}\n`);
  return publicKey(join(served, 'host'));
}

/** Creates the key if it's missing. */
async function publicKey(file: string): Promise<string> {
  if (!existsSync(file)) await execa('ssh-keygen', ['-q', '-t', 'ed25519', '-N', '', '-C', '', '-f', file]);
  const { stdout } = await execa('ssh-keygen', ['-y', '-f', file]);
  return stdout.split(' ').slice(0, 2).join(' ');
}

/** A plan that has the field keeps its branch and its namespaces. */
function addToPlan(paths: StatePaths, plan: Plan, gitops: NonNullable<Plan['gitops']>): void {
  if (plan.gitops) {
    if (plan.gitops.hostKey !== gitops.hostKey) setInPlan(paths.plan, ['gitops', 'hostKey'], gitops.hostKey);
    return;
  }
  const sites = plan.applications?.sites ?? [];
  if (!sites.some(({ name }) => name === SITE))
    setInPlan(paths.plan, ['applications', 'sites'], [...sites, { name: SITE, namespace: SITE }]);
  setInPlan(paths.plan, ['gitops'], gitops);
}

/** The clone reaches the server through the lab's namespace, and never over the host's network. */
async function cloneForReader(clone: string, repository: string, folder: string, connect: string) {
  const config = [
    `IdentityFile "${join(folder, 'reader')}"`,
    'IdentitiesOnly yes',
    `UserKnownHostsFile "${join(folder, 'known_hosts')}"`,
    'StrictHostKeyChecking yes',
    `ProxyCommand '${connect}' %h %p`,
    'ProxyUseFdpass yes',
  ];
  replaceFile(join(folder, 'ssh_config'), `${config.join('\n')}\n`);
  const ssh = `ssh -F '${join(folder, 'ssh_config')}'`;
  const env = { GIT_SSH_COMMAND: ssh };
  if (!existsSync(clone)) await execa('git', ['clone', '--quiet', repository, clone], { env });
  const settings = { 'core.sshCommand': ssh, 'user.name': 'reader', 'user.email': 'reader@example.org' };
  for (const setting of Object.entries(settings))
    await execa('git', ['config', `--file=${join(clone, '.git/config')}`, ...setting]);
}
