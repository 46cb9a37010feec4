/** One run within a turn: alone, only while the other machines are well, and done only when its own machine is well again. */
import { isGood } from '../../events.ts';
import type { ActiveRun, Verdict } from '../active-run.ts';
import type { Core } from '../core.ts';
import { type Problem, problemsOf } from '../health.ts';
import { claimTurn, interrupts, isHalfway, stepsOfTurn, takesTurn, workOfTurn } from '../turns.ts';
import { Backoff } from './backoff.ts';

/** The longest wait for another machine. Before a drill, that machine may still be recovering from the last one. */
const PATIENCE_MS = { step: 20_000, drill: 180_000 };
/** The check of a step that only copies keys doesn't wait for the services that the step restarts. */
const RESTART_MS = 120_000;

export async function inTurn(core: Core, active: ActiveRun, work: () => Promise<Verdict>): Promise<Verdict> {
  const { step, subject } = active;
  if (!takesTurn(core, step, subject)) return work();
  const release = claimTurn(core, step, subject);
  try {
    return await (isGuarded(core, active) ? guarded(core, active, work) : work());
  } finally {
    release();
  }
}

/** For a run that an earlier runner began. Nobody knows any more what was broken before it, so every test counts. */
export const endResumedTurn = async (core: Core, active: ActiveRun, verdict: Verdict): Promise<Verdict> =>
  isGuarded(core, active) ? wellAgain(core, active, verdict, () => true) : verdict;

const othersThan = ({ book }: Core, subject: string): string[] =>
  book.plan?.machines.map(({ name }) => name).filter(name => name !== subject) ?? [];

const isGuarded = (core: Core, { step, subject }: ActiveRun): boolean =>
  othersThan(core, subject).length > 0 && interrupts(core, step, subject);

async function guarded(core: Core, active: ActiveRun, work: () => Promise<Verdict>): Promise<Verdict> {
  const { step, subject } = active;
  const others = othersThan(core, subject);
  // Restarting a service that is already down takes nothing away from the cluster.
  const broken = step.drill ? [] : await problemsOf(core, step, [subject], active.signal);
  const matters = ({ test }: Problem) => !broken.some(own => own.test === test);
  const halfway = others.find(other => isHalfway(core, step, other));
  if (halfway && broken.length === 0 && !isHalfway(core, step, subject))
    return refused(`${halfway} hasn't finished its turn: run its remaining steps first`);
  const patience = Math.min(step.settleMs, step.drill ? PATIENCE_MS.drill : PATIENCE_MS.step);
  const before = await lasting(core, active, others, patience, matters);
  const stopped = active.heed();
  if (stopped) return stopped;
  if (before)
    return refused(`this step interrupts ${subject}, and ${inWords(before)}: repair ${before.machine} first`);
  return wellAgain(core, active, await work(), matters);
}

/** The last step of a turn is done only when its machine passes the health tests. */
async function wellAgain(
  core: Core,
  active: ActiveRun,
  verdict: Verdict,
  matters: (problem: Problem) => boolean,
): Promise<Verdict> {
  const { step, subject } = active;
  const last = workOfTurn(core, step, subject).at(-1);
  if (!isGood(verdict.outcome) || step.id !== last?.id || step.drill) return verdict;
  const limit = Math.max(
    step.restarts ? RESTART_MS : 0,
    ...stepsOfTurn(core, step).map(({ settleMs }) => settleMs),
  );
  const after = await lasting(core, active, [subject], limit, matters);
  return (
    active.heed() ??
    (after ? { outcome: 'check-failed', reason: `the step ran, but ${inWords(after)}` } : verdict)
  );
}

/** The first problem that is still there when the time is over. */
async function lasting(
  core: Core,
  { step, signal }: ActiveRun,
  machines: string[],
  limitMs: number,
  matters: (problem: Problem) => boolean,
): Promise<Problem | undefined> {
  const deadline = performance.now() + limitMs;
  for (const backoff = new Backoff(500, 5000); ; await backoff.wait(signal)) {
    const problem = (await problemsOf(core, step, machines, signal)).find(matters);
    if (!problem || signal.aborted || performance.now() >= deadline) return problem;
  }
}

const inWords = ({ machine, test, reason }: Problem): string =>
  `${machine} is unhealthy (${test}: ${reason})`;
const refused = (reason: string): Verdict => ({ outcome: 'refused', reason, code: 'machine-unwell' });
