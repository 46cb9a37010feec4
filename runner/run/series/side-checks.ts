/**
 * Runs many checks side by side, and records only those that pass. The series repeats the others alone and in the
 * book's order, so a check that failed because of another one, or of their load, never counts as drift.
 */
import { availableParallelism } from 'node:os';
import { KfsError } from '../../../base/errors.ts';
import { asLooked, type Looked } from '../attempt/look.ts';
import { see } from '../attempt/machine-seen.ts';
import { resume } from '../attempt/resume.ts';
import { runCell } from '../attempt/run-cell.ts';
import { hostOf } from '../cells/subjects.ts';
import type { Core } from '../core.ts';
import type { Stay } from '../hosts.ts';
import type { Work } from './schedule.ts';
import type { Planned } from './selection.ts';

/** A machine may have one core, and sshd allows a connection ten sessions. Workstation checks mostly ask a machine. */
const AT_ONCE = { machine: 2, workstation: Math.min(4, availableParallelism() + 1) };
/** After this many failures, the cluster is in trouble, and running each check twice would only take longer. */
const MOST_FAILURES = 8;

interface Check {
  planned: Planned;
  subject: string;
}

export async function checkSideBySide(work: Work, queued: Planned[]): Promise<void> {
  const { core, options } = work;
  const checks = queued
    .filter(({ step }) => step.kind === 'step' || step.kind === 'gate')
    .flatMap(planned => planned.subjects.map(subject => ({ planned, subject })))
    .filter(({ planned, subject }) => work.isWanted(planned, subject));
  if (checks.length < 2) return;
  await resume(core);
  let failures = 0;
  const goesOn = () => failures < MOST_FAILURES && !options.signal?.aborted;
  const look = looker(core, options.signal);
  const lane = async (queue: Check[]) => {
    while (queue.length > 0 && goesOn()) {
      const check = queue.shift()!;
      const { planned, subject } = check;
      // The machine may have turned out to be a new installation.
      if (!work.isWanted(planned, subject)) continue;
      const looked = await look(check);
      if (!looked?.holds) failures++;
      else if (!options.signal?.aborted) {
        const { id: step, digest } = planned.step;
        work.record(await runCell(core, { step, subject, digest, mode: 'check', by: options.by, looked }));
      }
    }
  };
  const onHost = async ([host, all]: [string, Check[]]) => {
    const stay = await occupy(core, host, options.signal);
    if (!stay) return;
    // Gates test the whole, and some write files, so a host runs one at a time. Their lane then helps with the rest.
    const gates = all.filter(({ planned }) => planned.step.kind === 'gate');
    const rest = all.filter(check => !gates.includes(check));
    const others = AT_ONCE[host === 'workstation' ? host : 'machine'] - 1;
    const lanes = [lane(gates).then(() => lane(rest)), ...Array.from({ length: others }, () => lane(rest))];
    await Promise.all(lanes).finally(stay.leave);
  };
  const hosts = [...Map.groupBy(checks, ({ planned, subject }) => hostOf(planned.step, subject))];
  const workers = Array.from({ length: work.parallel + 1 }, async () => {
    while (hosts.length > 0 && goesOn()) await onHost(hosts.shift()!);
  });
  await Promise.all(workers);
}

/** Undefined for a host that is busy or silent. The series then says so for each check. */
async function occupy(core: Core, host: string, signal?: AbortSignal): Promise<Stay | undefined> {
  let stay: Stay | undefined;
  try {
    stay = core.hosts.enter(host, 'kfs check');
    await stay.lock(signal);
    if (host !== 'workstation') await see(core, stay.machine, signal);
    return stay;
  } catch (error) {
    stay?.leave();
    if (error instanceof KfsError || signal?.aborted) return undefined;
    throw error;
  }
}

/** The book repeats its longest tests after each drill, so the same text runs only once for a subject. */
function looker(core: Core, signal?: AbortSignal): (check: Check) => Promise<Looked | undefined> {
  const known = new Map<string, Promise<Looked | undefined>>();
  const ends = AbortSignal.any([core.detached, ...(signal ? [signal] : [])]);
  return ({ planned: { step }, subject }) => {
    const [host, text] = [hostOf(step, subject), step.kind === 'gate' ? step.text : step.check!.text];
    const key = [host, subject, text].join('\n');
    const run = async () => {
      const began = performance.now();
      try {
        const machine = core.hosts.machine(host);
        const captured = await machine.capture(text, core.environment(step, subject), step.timeoutMs, ends);
        return { ...asLooked(captured), durationMs: Math.round(performance.now() - began) };
      } catch (error) {
        if (error instanceof KfsError || ends.aborted) return undefined;
        throw error;
      }
    };
    if (!known.has(key)) known.set(key, run());
    return known.get(key)!;
  };
}
