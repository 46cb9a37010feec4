/** Lets machines join without a server. Holds the journal only while there's work, so that other commands can run between. */

import { setTimeout as sleep } from 'node:timers/promises';
import { formatError, KfsError } from '../../../base/errors.ts';
import { isServed } from '../../../runner/control/socket.ts';
import type { Workspace } from '../../../runner/state.ts';
import { Armings } from '../../install/arming.ts';
import { machinesOf } from '../../install/machines.ts';
import type { ClusterRunner } from '../../plan/for-runner.ts';
import { openRunner, planOnDisk } from '../open.ts';
import { Newcomers, type NewcomersOptions } from './newcomers.ts';
import { type Setback, Setbacks } from './setbacks.ts';
import { machinesOnTheirWay, type Waiting, waitingMachines } from './waiting.ts';

const POLL_MS = 2000;

interface WatchOptions extends Omit<NewcomersOptions, 'paths'> {
  /** Ends when each armed machine has joined or needs the reader. */
  once: boolean;
}

/** Runs until the signal aborts. With `once`, resolves with the machines that need the reader. */
export async function watchForMachines(
  at: Workspace,
  { once, ...options }: WatchOptions,
): Promise<Setback[]> {
  const { paths } = at;
  const { signal, tell } = options;
  const newcomers = new Newcomers({ paths, ...options });
  const setbacks = new Setbacks(paths.install);
  const look = () => waitingMachines(paths, planOnDisk(at) ?? null);
  setbacks.retryNow();
  for (let told = ''; !signal?.aborted; await sleep(POLL_MS, undefined, { signal }).catch(() => {})) {
    // Before the others: a machine that has just received its config is no longer among these.
    const armed = once ? await announced(at) : [];
    const waiting = await look();
    const due = await newcomers.due(waiting);
    const stuck = setbacks
      .of(machinesOnTheirWay(waiting))
      .filter(({ kind, tries }) => kind !== 'failed' && tries > 0);
    const expected = [...armed, ...machinesOnTheirWay({ ...waiting, behind: due.behind })];
    if (once && expected.every(name => stuck.some(({ machine }) => machine === name))) return stuck;
    const problem = machinesOnTheirWay(due).length > 0 ? await work(at, newcomers, due, look) : told;
    if (problem !== told && problem) tell(problem);
    told = problem;
  }
  return [];
}

function announced(at: Workspace): Promise<string[]> {
  const plan = planOnDisk(at);
  return new Armings(at.paths.install, plan ? () => machinesOf(plan) : undefined).announced();
}

/** Returns why the work can't begin, or nothing. */
async function work(
  at: Workspace,
  newcomers: Newcomers,
  first: Waiting,
  look: () => Promise<Waiting>,
): Promise<string> {
  let runner: ClusterRunner;
  try {
    runner = await openRunner(at);
  } catch (error) {
    if (!(error instanceof KfsError)) throw error;
    return (await isServed(at.paths))
      ? 'kfs start lets the machines join, and its page Progress shows the steps'
      : formatError(error);
  }
  try {
    newcomers.begin(runner, first);
    while (newcomers.busy) {
      await Promise.race([newcomers.settled(), sleep(POLL_MS)]);
      newcomers.begin(runner, await newcomers.due(await look()));
    }
    return '';
  } finally {
    await runner.close();
  }
}
