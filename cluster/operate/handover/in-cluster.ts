/** Work on the machines with the role `control`, which all reach what the cluster was given. */
import { dirname } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { KfsError } from '../../../base/errors.ts';
import { shellWord } from '../../../base/shell-word.ts';
import type { StatePaths } from '../../../runner/state.ts';
import { loadPlan } from '../../plan/load.ts';
import { subjectsOf } from '../../plan/plan.ts';
import { SHARED } from './bundles.ts';
import { LIMIT_MS, Remote } from './remote.ts';

/** Active on the one machine that has the API's address; the services for new machines belong to it. */
const TARGET = 'api-address.target';

const SHARED_FILES = dirname(SHARED);

/** What the services there have as their environment. */
const ENVIRONMENT = ['STANDS_IN_FOR_WORKSTATION=yes', 'HOME=/root', `XDG_CACHE_HOME=${SHARED_FILES}`];

/** Port 69 (TFTP) is the last that opens for machines that start from the network. */
const SERVED = 'test -n "$(ss --no-header --udp --listening --numeric \'sport = :69\')"';
const SERVED_MS = 20 * 60_000;
const CONNECTION_ATTEMPTS = 3;
const STOP_MS = 15_000;
const LOOK_MS = 3000;

/** The ssh command that runs `kfs` with the plan and the keys that the cluster was given. */
export async function inCluster(paths: StatePaths, words: string[]): Promise<string[]> {
  const machine = await holder(paths);
  const kfs = ['kfs-away', ...words].map(shellWord);
  return machine.argv(`sudo env ${[...ENVIRONMENT, ...kfs].join(' ')}`);
}

/** The machine with the API's address has the program already; any other has to unpack it first. */
async function holder(paths: StatePaths): Promise<Remote> {
  const names = subjectsOf(loadPlan(paths.plan), 'control');
  const answers = await atAll(paths, `systemctl is-active --quiet ${TARGET} && findmnt ${SHARED_FILES}`);
  const name = names.find((_name, at) => answers[at]?.status === 'fulfilled');
  return name === undefined ? anyControl(paths) : new Remote(name, paths);
}

/** The first that answers and has the shared file system. */
export async function anyControl(paths: StatePaths): Promise<Remote> {
  const names = subjectsOf(loadPlan(paths.plan), 'control');
  for (const name of names) {
    const machine = new Remote(name, paths);
    const found = await machine.run(`findmnt --noheadings ${SHARED_FILES}`, LIMIT_MS.probe).catch(() => '');
    if (found) return machine;
  }
  throw new KfsError(
    'machine-unreachable',
    `none of ${names.join(', ')} is reachable and has the shared file system mounted`,
    {
      next: 'switch them on and try again in a few minutes; if they have never had it, run the steps of the page about the shared file system',
    },
  );
}

async function atAll(
  paths: StatePaths,
  script: string,
  limitMs = LIMIT_MS.probe,
): Promise<PromiseSettledResult<string>[]> {
  const names = subjectsOf(loadPlan(paths.plan), 'control');
  return Promise.allSettled(names.map(name => new Remote(name, paths).run(script, limitMs)));
}

/** The services end, and start again if the plan is there. `reached` is a machine that is known to be on. */
export async function restartServices(paths: StatePaths, reached: Remote): Promise<void> {
  const restart = `if systemctl is-active --quiet ${TARGET}; then sudo systemctl try-restart ${TARGET}; fi`;
  const restartOn = (name: string, attempt: number): Promise<unknown> =>
    new Remote(name, paths).run(restart).catch((error: KfsError) => {
      if (error.code !== 'machine-unreachable') throw error;
      // A busy machine may miss a connection. One that is off has no services to start or to stop.
      if (attempt < CONNECTION_ATTEMPTS) return restartOn(name, attempt + 1);
      if (name === reached.name) throw error;
      return undefined;
    });
  await Promise.all(subjectsOf(loadPlan(paths.plan), 'control').map(name => restartOn(name, 1)));
}

/** Doesn't touch the shared file system, so the services start again when the API's address moves. */
export async function tryToStopServices(paths: StatePaths): Promise<void> {
  await atAll(paths, "sudo systemctl stop --no-block 'kfs-away@*.service'", STOP_MS).catch(() => {});
}

/** Resolves when one of the machines answers those that start from the network. */
export async function untilServed(paths: StatePaths): Promise<void> {
  for (const limit = Date.now() + SERVED_MS; Date.now() < limit; await sleep(LOOK_MS))
    if ((await atAll(paths, SERVED)).some(({ status }) => status === 'fulfilled')) return;
  throw new KfsError('refused', "the cluster has your plan, but it doesn't respond to new machines yet", {
    next: "look at the log on the machine with the virtual IP: sudo journalctl --unit='kfs-away@*'",
  });
}
