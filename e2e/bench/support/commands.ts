/** Every command of `kfs`, with the way it's measured, or the reason why it isn't. */
import { finished, type Input, machines, steps, THIS_BOOK } from './inputs.ts';

export interface Row {
  /** What follows `kfs`, separated by spaces. */
  words: string;
  /** Tells it from another row with the same words. */
  note?: string;
  /** Exit code 1 is a result, and no failure. */
  mayFind?: boolean;
  /** A second run would do something else. */
  once?: boolean;
  /** It runs once, even if only a later row is asked for. */
  prepares?: boolean;
  /** A directory that is deleted before each run, in the input or in the checkout. */
  without?: { input: string } | { checkout: string };
  /** The most that is allowed: seconds, times Node's start, or times the small input in both time and memory. */
  goal?: { seconds: number } | { nodes: number } | { smalls: number };
}

const plain = (...all: string[]): Row[] => all.map(words => ({ words }));
const STATUS = { words: 'status', mayFind: true };
const TWO_SECONDS = { seconds: 2 };

/** The rows of a group run in order, on the same directories. */
export const WITHOUT_CLUSTER: { inputs: Input[]; rows: Row[] }[] = [
  {
    inputs: [THIS_BOOK],
    rows: [
      { words: '--help', goal: { nodes: 5 } },
      ...plain('program', 'test --list', 'plan schema', 'plan variables', 'lab saves'),
      { words: 'lab probe', mayFind: true },
      ...plain('software status', 'install status'),
      {
        words:
          'plan init --state new --no-ask --subnet 10.77.0.0/24 --router 10.77.0.1 --workstation 10.77.0.2 --machine mac=52:54:00:00:00:01,address=10.77.0.11,disk=/dev/sda,data=/dev/sdb',
        without: { input: 'new' },
      },
    ],
  },
  {
    inputs: [machines(3), machines(200)],
    rows: [
      { words: 'complete -- explain n', goal: { nodes: 5 } },
      ...plain('plan check', 'plan show', 'plan env n1', 'plan render', 'shell true'),
      { words: 'run --dry-run', goal: TWO_SECONDS },
      { words: 'export', without: { input: 'export' }, goal: TWO_SECONDS },
      { words: 'plan add mac=52:54:00:00:01:01,name=added', prepares: true },
      { words: 'plan remove added --plan-only', prepares: true },
      { words: 'pki init', prepares: true },
      ...plain('pki renew', 'pki show'),
      STATUS,
      { words: 'pki backup keys.pem --passphrase-file passphrase', prepares: true },
      { words: 'pki restore keys.pem --passphrase-file passphrase --state new', without: { input: 'new' } },
    ],
  },
  {
    inputs: [finished(3), finished(3, 400_000)],
    rows: [
      { ...STATUS, note: 'before any pruning' },
      { words: 'run first-hello', note: 'which prunes', prepares: true },
      { ...STATUS, goal: { smalls: 1.5 } },
      ...plain('run first-hello', 'plan check', 'stop', 'record write record.json'),
      { words: 'accept before', mayFind: true },
    ],
  },
  { inputs: [finished(3), finished(200)], rows: [STATUS, { words: 'run --dry-run', goal: TWO_SECONDS }] },
  {
    inputs: [THIS_BOOK, steps(7000)],
    rows: [
      { words: 'complete -- run f', goal: { nodes: 5 } },
      STATUS,
      ...plain('route', 'run --dry-run'),
      {
        words: 'lint',
        note: 'the first time',
        without: { checkout: 'node_modules/.cache/kfs-linted' },
        once: true,
      },
      { words: 'lint', goal: TWO_SECONDS },
      { words: 'build --out built', once: true },
    ],
  },
];

/** These leave a finished cluster as it is, apart from one more backup. `MACHINE` is the plan's first machine. */
export const WITH_CLUSTER: Row[] = [
  ...['health', 'check', 'explain MACHINE', 'trace', 'status', 'cis'].map(words => ({
    words,
    mayFind: true,
  })),
  ...plain(
    'run --no-save',
    'upgrade --dry-run',
    'backup now',
    'backup list',
    'backup claims',
    'backup check',
  ),
  ...plain('trash list', 'kubeconfig --list', 'exercise list'),
  ...plain('lab status', 'lab ssh MACHINE true', 'lab exec true', 'lab messages'),
  ...plain('mirror list', 'mirror verify', 'software verify', 'image status'),
];

/** By the reason. A name also stands for the commands below it. */
export const NOT_MEASURED: Record<string, string> = {
  'start.bench.ts measures it': 'start',
  'lab.bench.ts measures it': 'lab up, lab down, lab power, lab save, lab restore, lab back',
  'it is a measurement itself': 'bench, record unit',
  'it runs until somebody ends it': 'lab console, mirror serve, install serve, install join',
  'it changes the book': 'record accept, software pin',
  'it waits for servers on the internet': 'software outdated, software faults, software tools',
  'its time is that of a compiler or of packing an image':
    'software build, software pack, mirror index, image build, image usb, image report, install boot',
  'it needs the configs and the image that the chapter on installing creates':
    'image config, image validate, image verify, install arm, install disarm, install welcome',
  "it changes the lab's hardware, or starts a server in the lab":
    'lab cable, lab router, lab screen, lab stick, lab wipe, lab backups, lab alerts, lab applications, lab gitops, lab acme',
  'it changes or disturbs a cluster, and mostly waits for it':
    'app, restore, renew, replace, shutdown, trash empty, install away, install back, exercise break, exercise solve',
  'it needs an exercise in progress': 'exercise check, exercise hint',
};

/** Without the arguments that only make it long. */
export const nameOf = ({ words, note }: Row): string =>
  `kfs ${words.replace(/ (--state|--passphrase-file|mac=).*/, '')}${note ? `, ${note}` : ''}`;
