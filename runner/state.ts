/** Where the runner keeps what it knows, and nothing else. */
import { existsSync, readFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { join, resolve } from 'node:path';

/** The checkout: the folder with `kfs`, `content/` and `node_modules/` in it. */
export const CHECKOUT = resolve(import.meta.dirname, '..');

/** In a copy that `unpack.sh` has made, because npm has installed this or it cannot be written: the book's own place. */
const unpacked = join(CHECKOUT, '.kfs-unpacked');
export const INSTALLED = existsSync(unpacked);

/** The checkout as steps know it, `$KFS_BOOK`: a name that stays when a newer version comes. */
export const BOOK_FOLDER = INSTALLED ? readFileSync(unpacked, 'utf8') : CHECKOUT;

/** `.kfs/` in a checkout. What is installed may be replaced at any time: then it is in the home directory. */
const beside = join(BOOK_FOLDER, '.kfs');
export const DEFAULT_STATE =
  INSTALLED && !existsSync(beside)
    ? join(process.env.XDG_DATA_HOME || join(homedir(), '.local', 'share'), 'kfs')
    : beside;

export interface StatePaths {
  root: string;
  /** The directory's format, and whether it belongs to a lab or to real machines. */
  about: string;
  /** The plan. */
  plan: string;
  /** The name of the reader's route through the book. */
  route: string;
  /** The plan rendered for the shell, workstation values. */
  env: string;
  /** ssh_config for runner and reader: `ssh -F`. */
  sshConfig: string;
  knownHosts: string;
  /** The reader's key made by the book, if the plan names no other. */
  sshKey: string;
  /** `$KFS_PKI`. */
  pki: string;
  /** Programs that steps put on the workstation's PATH, such as the book's `kubectl`. */
  bin: string;
  /** `$KFS_HOME`: the working directory of workstation steps. */
  work: string;
  /** SQLite file. */
  journal: string;
  /** Directory of `<run>.raw` and `<run>.timing`. */
  transcripts: string;
  /** Spool of the workstation's own jobs. */
  jobs: string;
  /** Lock and address of the running server. */
  server: string;
  /** Private directory of the socket on which that server takes work from commands. */
  control: string;
  /** `$KFS_MIRROR`'s folder. */
  mirror: string;
  lab: string;
  /** The machines' configs, `<machine>.ign`, and the stick. */
  os: string;
  /** Who may be installed over the network, and how far each machine has come. */
  install: string;
  /** How far each unfinished procedure has come. */
  procedures: string;
  /** What the steps of a restore share: the backup's id, and the chosen snapshot of etcd. */
  restoring: string;
  /** The versions before the last upgrade, and the snapshots of etcd that upgrades have taken. */
  upgrades: string;
  /** The state directory of a rehearsal. */
  rehearsal: string;
}

/** A book, and the state directory of a cluster that is built with it. */
export interface Workspace {
  /** Directory that holds `content/`, or the docs directory itself. */
  book: string;
  paths: StatePaths;
}

/** Pure: paths only, nothing is made. */
export function statePaths(dir: string): StatePaths {
  const root = resolve(dir);
  const at = (...parts: string[]) => join(root, ...parts);
  return {
    root,
    about: at('state.json'),
    plan: at('cluster.yaml'),
    route: at('route'),
    env: at('cluster.env'),
    sshConfig: at('ssh', 'config'),
    knownHosts: at('ssh', 'known_hosts'),
    sshKey: at('ssh', 'id_ed25519'),
    pki: at('pki'),
    bin: at('bin'),
    work: at('work'),
    journal: at('journal', 'journal.sqlite'),
    transcripts: at('journal', 'transcripts'),
    jobs: at('jobs'),
    server: at('server.json'),
    control: at('control'),
    mirror: at('mirror'),
    lab: at('lab'),
    os: at('os'),
    install: at('os', 'install'),
    procedures: at('procedures'),
    restoring: at('restoring'),
    upgrades: at('upgrades'),
    rehearsal: at('rehearsal'),
  };
}
