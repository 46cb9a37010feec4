/** A machine with a reason for everything on it, as `kfs explain` and the page Machine show it. No Node, and no secrets. */

export interface ExplainedMachine {
  format: 1;
  machine: string;
  /** ISO 8601. */
  at: string;
  origins: Origin[];
  /** What each directory is for. */
  directories: Record<string, string>;
  items: Item[];
}

export interface Origin {
  by: 'step' | 'ignition' | 'image' | 'package' | 'daemon';
  /** A step's id, or the name of a package or a daemon. */
  name: string;
  /** The section that explains it, or a package's version and summary. */
  about?: string;
  /** Below the book's base. */
  href?: string;
}

interface Common {
  /** Unique: `/etc/hosts`, `:22/tcp`, `ssh.service`, or `sshd[513]`. It may contain any character. */
  name: string;
  verdict: Verdict;
  purpose?: string;
  /** An index into `origins`. */
  origin?: number;
  /** The names of the files that it consists of, runs, or mentions. */
  uses?: string[];
}

export interface FileItem extends Common {
  kind: 'file';
  /** `0644 root:root`. */
  rights?: string;
  /** What the step has set, if that differs. */
  expectedRights?: string;
  size?: number;
  /** ISO 8601. The image's files have none. */
  modified?: string;
  target?: string;
  sha256?: string;
  /** Programs that read it by convention, without naming it anywhere. */
  readBy?: string;
  /** With `edits`, this is the text that the step wrote. */
  text?: string;
  edits?: Edit[];
  certificate?: Record<string, string>;
  withheld?: keyof typeof WITHHELD;
}

/** At this line of the expected text, counted from 0, so many lines are gone, and so many others are there. */
export interface Edit {
  line: number;
  removed: number;
  added: number;
}

export interface PortItem extends Common {
  kind: 'port';
  addresses: string[];
  /** The names of the processes and the unit that hold it. */
  holders: string[];
}

export interface UnitItem extends Common {
  kind: 'unit';
  state: string;
}

export interface ProcessItem extends Common {
  kind: 'process';
  user: string;
  unit?: string;
  /** `namespace/name`. */
  pod?: string;
}

export type Item = FileItem | PortItem | UnitItem | ProcessItem;

export type Standing = 'unchanged' | 'explained' | 'not compared' | 'changed' | 'missing' | 'unexplained';

export const VERDICTS = {
  same: ['unchanged', 'Its contents are what the book put there.'],
  older: ['unchanged', 'Its contents are what the step wrote. The step or the plan has changed since then.'],
  former: [
    'unchanged',
    'Its contents are what the step once wrote. No step writes it for this machine today.',
  ],
  image: ['unchanged', 'It’s the same as in the image.'],
  enabled: ['explained', 'This link enables its unit, or is another name for it.'],
  computed: ['not compared', 'The step computes its contents when it runs.'],
  'newer-source': [
    'not compared',
    'It differs from the workstation’s copy, but that copy may be newer than the step’s last run.',
  ],
  'no-source': ['not compared', 'The workstation no longer has the file that the step copied.'],
  created: ['not compared', 'A program writes it on the machine.'],
  unreadable: ['not compared', 'It couldn’t be read.'],
  outside: ['not compared', 'It’s outside the directories that the book accounts for.'],
  edited: ['changed', 'Its contents differ from what the book put there.'],
  unrecorded: [
    'changed',
    'It differs from today’s step. The journal has no run of that step here, so an earlier edition or plan may be the cause.',
  ],
  rights: ['changed', 'Its mode or owner differs from what the step set.'],
  replaced: ['changed', 'Something of another type, or a link to another place, has replaced it.'],
  missing: ['missing', 'The step wrote it, and no step removes it.'],
  foreign: ['unexplained', 'It was created or changed after the installation, but not by the book.'],
  installed: ['unexplained', 'Its package was installed or upgraded after the image was built.'],
  directory: [
    'unexplained',
    'It’s a mount point, or a large directory that the book didn’t create. Its files aren’t listed.',
  ],
  unit: ['explained', 'It comes from the book or the image.'],
  'unit-changed': ['changed', 'One of its files was changed, or isn’t from the book.'],
  'unit-foreign': ['unexplained', 'Its unit file isn’t from the book or the image.'],
  'unit-transient': [
    'unexplained',
    'It has no unit file: systemd-run has started it, or its file was deleted.',
  ],
  port: ['explained', 'The book sets up the program that listens here, and this port.'],
  'port-foreign': ['unexplained', 'The book doesn’t set up this listener.'],
  process: ['explained', 'systemd runs it in a unit that the book accounts for.'],
  'process-pod': ['explained', 'The kubelet runs it in a pod.'],
  'process-login': ['not compared', 'A login or a running step has started it.'],
  'process-foreign': ['unexplained', 'Its unit or its binary isn’t from the book.'],
} as const satisfies Record<string, readonly [Standing, string]>;

export type Verdict = keyof typeof VERDICTS;

export const WITHHELD = {
  secret: 'It may hold a secret, so its contents stay on the machine.',
  unknown: 'Its contents aren’t known to be public, so they stay on the machine.',
  binary: 'It’s a binary file.',
  large: 'It’s too large to show.',
  recording: 'The recording leaves out the contents of Debian’s files.',
} as const;

export const standingOf = ({ verdict }: Item): Standing => VERDICTS[verdict][0];

export const isAccountedFor = (item: Item): boolean =>
  !['changed', 'missing', 'unexplained'].includes(standingOf(item));

/** What the book can't account for. A changed unit and a foreign process only follow from a file or a unit in this list. */
export const findingsOf = ({ items }: ExplainedMachine): Item[] =>
  items.filter(item => !isAccountedFor(item) && item.kind !== 'process' && item.verdict !== 'unit-changed');
