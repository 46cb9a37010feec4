/**
 * Blank machines that join while no runner works on the workstation, and while one of the cluster's machines is off: nobody
 * does more than press their buttons.
 */
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { duration } from '../../base/duration.ts';
import { untilServed } from '../../cluster/operate/handover/in-cluster.ts';
import { CHECKOUT, statePaths } from '../../runner/state.ts';
import { type Counts, sumOf } from '../harness/suite.ts';
import { asRoot } from './as-root.ts';
import { oneTest, succeeds, untilFailure } from './book-run.ts';
import { JOIN_LIMIT_MS, timedFromPowerOn } from './power-on.ts';

const LOOK_MS = 30_000;

interface Status {
  machines: { name: string; handed?: { joins?: boolean } }[];
  postponed: { subject: string }[];
}

/** Both are in the lab; the plan has the first, and the second describes itself. `off` is a control machine. */
export async function joinWhileAway(
  state: string,
  [armed, unknown]: [string, string],
  off: string,
  signal: AbortSignal,
): Promise<Counts> {
  const orders = [
    ['plan', 'remove', unknown, '--plan-only'],
    ['install', 'arm', armed, '--join'],
    ['install', 'welcome', '1', '--for', '24h'],
    ['install', 'away'],
    ['lab', 'power', off, 'cut'],
  ];
  const away = await untilFailure(orders.map(order => () => succeeds(state, order, signal)));
  if (away.failed > 0) return away;
  // A blank machine that gets no answer from the network stays off, and the shared files pause after the cut.
  const answers = await until(state, `the cluster answers without ${off}`, () => true, signal);
  await untilServed(statePaths(state));
  const names = [armed, unknown];
  const haveJoined = ({ machines }: Status) =>
    names.every(name => machines.some(one => one.name === name && one.handed?.joins === false));
  const joined = await timedFromPowerOn(state, names, signal, () =>
    untilFailure([
      () => until(state, `${names.join(' and ')} have joined without ${off}`, haveJoined, signal),
      () => succeeds(state, ['lab', 'power', off, 'on'], signal),
      () => until(state, `${off} has caught up`, ({ postponed }) => postponed.length === 0, signal),
      () => knows(state, off, names),
      () => succeeds(state, ['install', 'back'], signal),
    ]),
  );
  return sumOf(away, answers, joined);
}

/** One test: the cluster reports it within the time for joining. */
async function until(
  state: string,
  what: string,
  holds: (status: Status) => boolean,
  signal: AbortSignal,
): Promise<Counts> {
  const begun = Date.now();
  const asking = ['--state', state, '--json', 'install', 'status'];
  while (Date.now() < begun + JOIN_LIMIT_MS && !signal.aborted) {
    await sleep(LOOK_MS, undefined, { signal }).catch(() => {});
    // The services move from machine to machine, so that now and then nobody answers.
    const asked = await promisify(execFile)(join(CHECKOUT, 'kfs'), asking).catch(() => undefined);
    if (asked && holds(JSON.parse(asked.stdout) as Status))
      return counted(true, `${what}, after ${duration(Date.now() - begun)}`);
  }
  return counted(false, what);
}

/** Whether a control machine would approve the certificates of these nodes. */
async function knows(state: string, machine: string, names: string[]): Promise<Counts> {
  const known = await asRoot(statePaths(state).sshConfig, machine, 'cat /etc/kubernetes/nodes');
  const words = known.split(/\s+/);
  return counted(
    names.every(name => words.includes(name)),
    `${machine} knows ${names.join(' and ')}`,
  );
}

function counted(good: boolean, what: string): Counts {
  process.stdout.write(`${good ? '✓' : '✗'} ${what}\n`);
  return oneTest(good);
}
