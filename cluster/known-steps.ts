/**
 * The steps that commands name by id, apart from `hooks` and `procedures` in `book.yaml`. `kfs lint` checks that the
 * book has each of them.
 */
import { KfsError } from '../base/errors.ts';
import { MIGRATES_BEFORE } from './migrations/steps.ts';

/** A procedure's point of no return. Until this step is done everywhere, each attempt begins with the first step. */
export const COMMITS: Record<string, string> = {
  'restore-etcd': 'restore-etcd-members',
  'replace-login-key': 'theft-login-switch',
  'replace-disk': 'ceph-osd',
};

/** The first and the last step of each part of the procedure `restore-etcd` that a full restore shares. */
const REPLACE_ETCD = ['restore-api-stop', 'restore-flux'];
const RESTART_KUBELETS = ['restore-kubelets', 'restore-ready'];

/** The steps of `kfs restore everything` that bring the data back. `restoreEtcd` is that procedure. */
export function fillSteps(restoreEtcd: string[], newKeys = false): string[] {
  const part = (ends: string[]) => {
    const [first = -1, last = -1] = ends.map(id => restoreEtcd.indexOf(id));
    if (first >= 0 && last > first) return restoreEtcd.slice(first, last + 1);
    throw new KfsError('book-invalid', `the procedure restore-etcd doesn't run ${ends.join(' and then ')}`, {
      next: 'correct it under `procedures` in book.yaml',
    });
  };
  return [
    ...['restore-pods-stop', 'restore-volumes', ...part(REPLACE_ETCD)],
    ...(newKeys ? ['theft-read-secrets', 'restore-api-start', 'theft-objects'] : ['restore-api-start']),
    ...['restore-nodes', 'node-planned', 'node-routes-access', ...part(RESTART_KUBELETS)],
    ...(newKeys ? ['node-metrics', 'theft-write-secrets', 'control-keys', 'theft-old-key'] : []),
  ];
}

export const STEPS = {
  restore: {
    etcdIsDown: 'restore-etcd-needed',
    clusterIsGone: 'restore-blank',
    useOldKeys: 'renew-issue',
    forgetOldKeys: 'theft-forget',
    newRepository: ['theft-passphrase', 'backup-secrets', 'backup-access'],
  },
  upgrade: {
    software: 'upgrade-software',
    healthy: 'upgrade-well',
    apis: 'upgrade-apis',
    snapshot: 'upgrade-snapshot',
    moveVirtualIp: 'upgrade-address',
    /** The step that needs a drained node when the minor version changes. */
    kubelet: 'node-kubelet',
    drain: 'upgrade-drain',
    uncordon: 'upgrade-uncordon',
    rollBackFirst: ['node-proxy', 'control-programs'],
    rollBackManagers: 'upgrade-managers-back',
  },
  os: {
    scripts: ['upgrade-os-boot', 'upgrade-os-copy', 'upgrade-os-program', 'upgrade-os-command'],
    write: 'upgrade-os-write',
    rollBack: 'upgrade-os-back',
    boot: 'upgrade-os-try',
  },
  /** An application needs this step of each feature that it uses. */
  app: {
    applications: 'apps-names',
    operators: 'operators-install',
    gitops: 'gitops-source',
    clone: 'gitops-repository',
  },
  backup: { keys: 'backup-keys' },
  shutdown: { unit: 'shutdown-unit' },
  /** From each of these steps on, `kfs health` expects that part of the cluster. */
  health: {
    keys: 'trust-backup',
    machines: 'os-install',
    etcd: 'etcd-start',
    address: 'base-api-address',
    ceph: 'ceph-monitor',
    kubernetes: 'control-kubeconfig',
    volumes: 'storage-provisioner',
    backups: 'backup-timer',
  },
};

export const KNOWN_STEPS: string[] = [COMMITS, MIGRATES_BEFORE, ...Object.values(STEPS)]
  .flatMap(group => Object.values(group).flat())
  .concat(fillSteps([...REPLACE_ETCD, ...RESTART_KUBELETS], true));
