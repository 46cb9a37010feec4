/** Blank machines whose power buttons are pressed, and how long they take to join. */

import { spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import type { Readable } from 'node:stream';
import { CLUSTER_RULES } from '../../cluster/plan/for-runner.ts';
import { loadPlan } from '../../cluster/plan/load.ts';
import { processorsIn } from '../../lab/machine/balance.ts';
import { end } from '../../lab/testing/end.ts';
import { compileBook } from '../../runner/book/compile.ts';
import { readCells } from '../../runner/run/cells/read-cells.ts';
import { CHECKOUT, statePaths } from '../../runner/state.ts';
import { type Counts, sumOf } from '../harness/suite.ts';
import { oneTest, succeeds, untilFailure } from './book-run.ts';
import { print, type Tell } from './figures.ts';

/** What a machine has reached when the check of this step has passed. */
const REACHED = { 'os-first-contact': 'installed', 'ceph-osd': 'disk in use', 'node-kubelet': 'Ready' };

/** A machine that can't join is tried again and again. */
export const JOIN_LIMIT_MS = 90 * 60_000;

/** To the plan and to the running lab, switched off. */
export const addMachines = (
  state: string,
  machines: string[],
  labOptions: string[],
  signal: AbortSignal,
): Promise<Counts> =>
  untilFailure([
    () => succeeds(state, ['plan', 'add', ...machines], signal),
    () => succeeds(state, ['lab', 'up', '--closed', '--no-power', ...labOptions], signal),
  ]);

/** The runner installs them over the network, and then runs the book's steps on them. */
export async function joinWithRunner(
  state: string,
  names: string[],
  signal: AbortSignal,
  tell = print,
): Promise<Counts> {
  const armed = await untilFailure(
    names.map(name => () => succeeds(state, ['install', 'arm', name, '--join'], signal)),
  );
  if (armed.failed > 0) return armed;
  const server = spawn(`${CHECKOUT}/kfs`, ['--state', state, 'install', 'serve', '--boot'], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  try {
    // A blank machine that gets no answer from the network stays off.
    await listening(server.stdout);
    const late = AbortSignal.any([signal, AbortSignal.timeout(JOIN_LIMIT_MS)]);
    const join = () => succeeds(state, ['install', 'join', '--once'], late);
    return sumOf(armed, await timedFromPowerOn(state, names, signal, join, tell));
  } finally {
    await end(server);
  }
}

/** Also prints all that the server says. */
const listening = (output: Readable) =>
  new Promise<void>((resolve, reject) => {
    createInterface(output)
      .on('line', line => {
        process.stdout.write(`${line}\n`);
        if (line.startsWith('waiting for armed machines')) resolve();
      })
      .on('close', () => reject(new Error('kfs install serve has ended')));
  });

/** Switches them on and waits for `join`. Each machine is a test: it must have reached everything since then. */
export async function timedFromPowerOn(
  state: string,
  names: string[],
  signal: AbortSignal,
  join: () => Promise<Counts>,
  tell: Tell = print,
): Promise<Counts> {
  const [begun, before] = [Date.now(), ticks()];
  const joined = await untilFailure([
    ...names.map(name => () => succeeds(state, ['lab', 'power', name, 'on'], signal)),
    join,
  ]);
  if (joined.failed > 0) return joined;
  const after = ticks();
  const busy = Math.round(100 * (1 - (after.idle - before.idle) / (after.all - before.all)));
  const last = `last step after ${seconds(Date.now() - begun)}, processors ${busy}% busy\n`;
  const reached = await reachedSince(begun, state, names);
  tell(reached.map(({ line }) => line).join('') + last);
  return sumOf(joined, ...reached.map(({ all }) => oneTest(all)));
}

const seconds = (ms: number): string => `${Math.round(ms / 1000)} s`;

async function reachedSince(begun: number, state: string, names: string[]) {
  const paths = statePaths(state);
  const cells = readCells({
    rules: CLUSTER_RULES,
    manifest: await compileBook(CHECKOUT),
    plan: loadPlan(paths.plan),
    paths,
  });
  return names.map(name => {
    const times = Object.entries(REACHED).map(([id, what]) => {
      const at = cells.find(({ step, subject }) => step === id && subject === name)?.provenAt ?? 0;
      return { what, ms: at - begun };
    });
    const said = times.map(({ what, ms }) => (ms > 0 ? `${what} after ${seconds(ms)}` : `never ${what}`));
    return { line: `${name}: ${said.join(', ')}\n`, all: times.every(({ ms }) => ms > 0) };
  });
}

/** Of all the host's processors. */
const ticks = () =>
  [...processorsIn(readFileSync('/proc/stat', 'utf8')).values()].reduce((sum, one) => ({
    all: sum.all + one.all,
    idle: sum.idle + one.idle,
  }));
