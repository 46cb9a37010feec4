/** The editions of the book that count as released, from the history of this checkout. */
import { appendFileSync, copyFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execaSync } from 'execa';
import { CHECKOUT } from '../../runner/state.ts';

export interface Edition {
  /** For `kfs test --only`, and for the tag that a shallow clone fetches. CHANGELOG.md lists the editions. */
  name: string;
  /** In full, because git fetches no abbreviated one. */
  commit: string;
  /** The size of the system disks, in GiB. Default: 32. */
  disk?: string;
  /** It builds three machines instead of one. */
  several?: true;
  /** For an edition whose own programs can't be built anymore: changes its book, so that it works with today's. */
  adapt?(folder: string): void;
}

/** The newest first. */
export const EDITIONS: Edition[] = [
  // It had no trash, and its certificates expired after a year.
  {
    name: 'edition-1.1.0',
    commit: '24fa0b4f4fae6460813dd5f5942e8180ddc62082',
    several: true,
  },
  // Its backups, alerts, and routes borrowed the certificates of other components.
  { name: 'edition-1.0.0', commit: '83e76ba011648fff55e9805dc563b36e4c1c0184' },
  { name: 'third-edition', commit: '8afd7c4b1c2d045fd012f43d2f02d2f63148c140' },
  // On several machines, it shortened the timeouts of Ceph and Kubernetes, and mounted a volume with a script.
  {
    name: 'second-edition',
    commit: 'caddd5e2eccbfc827ef86135ed6a414ffdcf361b',
    several: true,
  },
  // It made no partitions for the monitor and a second system, and on a disk of this size today's installer doesn't either.
  {
    name: 'first-edition',
    commit: 'f44f03d01b7737197b1e286ff8a54b4aee172d64',
    disk: '20',
    adapt: adaptFirstEdition,
  },
];

/** Undefined if the checkout has this edition. Otherwise it says what to fetch, because no test contacts a forge. */
export function whyAbsent({ name, commit }: Edition, checkout = CHECKOUT): string | undefined {
  const git = (...args: string[]) => execaSync('git', args, { cwd: checkout, reject: false });
  if (!git('cat-file', '-e', `${commit}^{commit}`).failed) return undefined;
  // In a complete clone, --depth would cut the history off. The tag keeps the commit, also for a clone of this checkout.
  const isShallow = git('rev-parse', '--is-shallow-repository').stdout === 'true';
  const from = isShallow ? '--depth=1 origin' : 'REPOSITORY';
  const needs = isShallow ? 'this shallow clone lacks' : "this checkout's history lacks";
  return `${needs} ${name}. Get it with: git fetch ${from} ${commit}:refs/tags/${name}`;
}

export function unpack({ commit, adapt }: Edition, folder: string): void {
  const archive = execaSync('git', ['archive', commit], { cwd: CHECKOUT, encoding: 'buffer' });
  execaSync('tar', ['--extract', '--directory', folder], { input: archive.stdout });
  (adapt ?? useTodaysBuilder)(folder);
}

/** Debian no longer has all the packages of its builder. */
function useTodaysBuilder(folder: string): void {
  const file = 'software/builder/packages.ts';
  copyFileSync(join(CHECKOUT, file), join(folder, file));
}

function adaptFirstEdition(folder: string): void {
  appendFileSync(join(folder, 'content/book.yaml'), '\nhooks: { config: os-config }\n');
  // Its provisioner gave helper pods their capabilities unasked. Today's needs an option for that.
  const storage = join(folder, 'content/docs/one-machine/09-storage.mdx');
  const text = readFileSync(storage, 'utf8');
  writeFileSync(
    storage,
    text.replace(/^( +- )--worker-threads=2$/m, '$&\n$1--allow-unsafe-helper-pod-template'),
  );
}
