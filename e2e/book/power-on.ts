/** Blank machines whose power buttons are pressed, and how long they take to join. */

import { spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import type { Readable } from 'node:stream';
import { CLUSTER_RULES } from '../../cluster/plan/for-runner.ts';
import { processorsIn } from '../../lab/machine/balance.ts';
import { end } from '../../lab/testing/end.ts';
import { compileBook } from '../../runner/book/compile.ts';
import { readCells } from '../../runner/run/cells/read-cells.ts';
import { CHECKOUT } from '../../runner/state.ts';
import { failure, PASSED, sumOf } from '../harness/suite.ts';
import { type BookLab, KFS, UP } from './book-lab.ts';
import { print } from './figures.ts';

/** What a machine has reached when the check of this step has passed. */
const REACHED = { 'os-first-contact': 'installed', 'ceph-osd': 'disk in use', 'node-kubelet': 'Ready' };

/** A machine that can't join is tried again and again. */
export const JOIN_LIMIT_MS = 90 * 60_000;

/** To the plan and to the running lab, switched off. */
export async function addMachines(lab: BookLab, machines: string[], ...labOptions: string[]): Promise<void> {
  await lab.succeeds(['plan', 'add', ...machines]);
  await lab.succeeds([...UP, ...labOptions]);
}

/** The runner installs them over the network, and then runs the book's steps on them. */
export async function joinWithRunner(lab: BookLab, names: string[], tell = print): Promise<void> {
  for (const name of names) await lab.succeeds(['install', 'arm', name, '--join']);
  const server = spawn(KFS, ['--state', lab.state, 'install', 'serve', '--boot'], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  try {
    // A blank machine that gets no answer from the network stays off.
    await listening(server.stdout);
    const late = AbortSignal.any([lab.signal, AbortSignal.timeout(JOIN_LIMIT_MS)]);
    await timedFromPowerOn(lab, names, () => lab.succeeds(['install', 'join', '--once'], late), tell);
  } finally {
    await end(server);
  }
}

/** A machine dies long after it has joined, and a blank one takes its name. */
export async function replace(lab: BookLab, name: string, tell = print): Promise<void> {
  // The cluster deletes the token for new nodes a day after the last one has joined.
  const tokens = ['--namespace=kube-system', '--field-selector=type=bootstrap.kubernetes.io/token'];
  await lab.kubectl('delete', 'secrets', ...tokens);
  await lab.succeeds(['lab', 'power', name, 'cut']);
  await lab.succeeds(['lab', 'wipe', name]);
  await joinWithRunner(lab, [name], tell);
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
  lab: BookLab,
  names: string[],
  join: () => Promise<void>,
  tell = print,
) {
  const [begun, before] = [Date.now(), ticks()];
  for (const name of names) await lab.succeeds(['lab', 'power', name, 'on']);
  await join();
  const after = ticks();
  const busy = Math.round(100 * (1 - (after.idle - before.idle) / (after.all - before.all)));
  const last = `last step after ${seconds(Date.now() - begun)}, processors ${busy}% busy\n`;
  const reached = await reachedSince(begun, lab, names);
  tell(reached.map(({ line }) => line).join('') + last);
  lab.add(sumOf(...reached.map(({ line, all }) => (all ? PASSED : failure(line.trim())))));
}

const seconds = (ms: number): string => `${Math.round(ms / 1000)} s`;

async function reachedSince(begun: number, { plan, paths }: BookLab, names: string[]) {
  const cells = readCells({ rules: CLUSTER_RULES, manifest: await compileBook(CHECKOUT), plan, paths });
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
