/** The editions of the book that count as released, from the history of this checkout. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execaSync } from 'execa';
import { CHECKOUT } from '../../runner/state.ts';

export interface Edition {
  commit: string;
  /** The size of the system disks, in GiB. */
  disk: string;
  /** Whether this edition builds three machines. Otherwise it builds one, and today's adds two. */
  hasThree: boolean;
  /** What `kfs run` must announce before it begins to bring such a cluster along. */
  announces: RegExp[];
  /** For an edition whose own programs can't be built anymore: changes its book, so that it works with today's. */
  adapt?(folder: string): void;
}

export const EDITIONS: Edition[] = [
  // On several machines, it shortened the timeouts of Ceph and Kubernetes, and mounted a volume with a script.
  { commit: 'caddd5e', disk: '32', hasThree: true, announces: [/finished steps run again/] },
  // It made no partitions for the monitor and a second system, and on a disk of this size today's installer doesn't either.
  {
    commit: 'f44f03d',
    disk: '20',
    hasThree: false,
    announces: [/finished steps run again/, /Your data stays: os-install/],
    adapt: allowHelperPods,
  },
];

/** Whether the history reaches back to it. */
export const isHere = ({ commit }: Edition): boolean =>
  !execaSync('git', ['cat-file', '-e', `${commit}^{commit}`], { cwd: CHECKOUT, reject: false }).failed;

export function unpack({ commit, adapt }: Edition, folder: string): void {
  const archive = execaSync('git', ['archive', commit], { cwd: CHECKOUT, encoding: 'buffer' });
  execaSync('tar', ['--extract', '--directory', folder], { input: archive.stdout });
  adapt?.(folder);
}

/** Its provisioner gave helper pods their capabilities unasked. Today's needs an option for that. */
function allowHelperPods(folder: string): void {
  const storage = join(folder, 'content/docs/one-machine/09-storage.mdx');
  const text = readFileSync(storage, 'utf8');
  writeFileSync(
    storage,
    text.replace(/^( +- )--worker-threads=2$/m, '$&\n$1--allow-unsafe-helper-pod-template'),
  );
}
