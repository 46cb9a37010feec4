/** `kfs health`: what the page Cluster shows, once or until Ctrl-C. */
import { setTimeout as delay } from 'node:timers/promises';
import type { Command } from 'commander';
import { KfsError } from '../../base/errors.ts';
import type { Health } from '../../cluster/observe/health/model.ts';
import { Recorder } from '../../cluster/observe/health/recorder.ts';
import type { ClusterWatch } from '../../cluster/observe/health/watch.ts';
import { globals } from '../context.ts';
import { EXIT } from '../exit.ts';
import { changeLine, healthText } from '../terminal/health.ts';
import { interruptSignal } from '../terminal/interruptible.ts';
import { reportFile } from '../terminal/report-file.ts';
import { Screen } from '../terminal/screen.ts';

const HELP = `
Runs kfs-status on every machine, and queries etcd, Ceph, and the API for the
details. It changes nothing, and also works while steps are running.

The exit code is 0 if every installed machine responds and passes the tests of
kfs-status, and 1 otherwise. It's also 1 if you have a PVC but no backups,
unless the plan says backup: none. Warnings don't change it. After Ctrl-C,
--watch and --record exit with the code for the last state.

  kfs health                      show the cluster
  kfs health --watch              then print each change as it happens
  kfs health --record run.json    also save what happens, for the page Cluster`;

const LOOK_MS = 500;

interface Flags {
  verbose?: boolean;
  watch?: boolean;
  record?: string;
}

export function register(cli: Command): void {
  cli
    .command('health')
    .option('--verbose', 'also show versions, pods, and every test of kfs-status')
    .option('--watch', 'keep running until Ctrl-C, and print each change (with --json, one per line)')
    .option('--record <file>', 'like --watch, and write a recording that the page Cluster can play')
    .addHelpText('after', HELP)
    .action(async (flags: Flags, command: Command) => {
      const context = globals(command);
      const save = flags.record === undefined ? undefined : reportFile(flags.record);
      const { openWatch } = await import('../../cluster/observe/health/open.ts');
      const follows = flags.watch || save !== undefined;
      const { watch, close } = await openWatch(context, !follows);
      const signal = interruptSignal();
      try {
        let health = await settled(watch, signal);
        if (context.json) process.stdout.write(`${JSON.stringify(health, null, follows ? 0 : 2)}\n`);
        else process.stdout.write(healthText(health, flags.verbose ?? false));
        if (follows) health = await follow(watch, health, { json: context.json, save, signal });
        process.exitCode = health.verdict === 'well' ? EXIT.ok : EXIT.failed;
      } finally {
        await close();
      }
    });
}

async function settled(watch: ClusterWatch, signal: AbortSignal): Promise<Health> {
  const screen = new Screen(process.stderr);
  try {
    while (!signal.aborted) {
      const health = watch.now();
      if (watch.isSettled(health)) return health;
      screen.status(health.verdict === 'asking' ? health.headline : 'Checking the cluster…');
      await delay(100);
    }
  } finally {
    screen.status('');
  }
  throw new KfsError('interrupted', 'you stopped the command');
}

interface Following {
  json: boolean;
  save: ((recording: string) => void) | undefined;
  signal: AbortSignal;
}

/** Returns the last moment. */
async function follow(watch: ClusterWatch, first: Health, { json, save, signal }: Following) {
  const recorder = save && new Recorder(first);
  if (!json) process.stdout.write('\nWatching. Press Ctrl-C to stop.\n');
  let health = first;
  while (!signal.aborted) {
    await delay(LOOK_MS);
    const since = health.at;
    health = watch.now();
    recorder?.add(health);
    for (const change of health.changes.filter(({ at }) => at > since))
      process.stdout.write(`${json ? JSON.stringify(change) : changeLine(change)}\n`);
  }
  if (recorder) save(recorder.text());
  return health;
}
