/** Steps that a person does, or a power driver in his place; the check decides whether it was done. */
import { KfsError } from '../../../base/errors.ts';
import type { ActiveRun, Verdict } from '../active-run.ts';
import type { Core } from '../core.ts';
import { Backoff } from './backoff.ts';
import { isStorageError } from './execute.ts';

/** Waits until it is done; a verdict when it was stopped or the driver could not. `waiting`: recorded already. */
export async function waitForHands(
  core: Core,
  active: ActiveRun,
  waiting = false,
): Promise<Verdict | undefined> {
  const driver = core.power(active.subject);
  const { run } = active;
  const reader = Promise.withResolvers<string>();
  active.handsDone = reader.resolve;
  const stopped = new Promise<undefined>(resolve => {
    active.signal.addEventListener('abort', () => resolve(undefined), { once: true });
    if (active.signal.aborted) resolve(undefined);
  });
  const over = new AbortController();
  try {
    if (!waiting)
      await core.emit({ type: 'run.hands', at: Date.now(), run, state: 'waiting', by: driver?.name });
    const work = driver
      ? driver.perform(active.step, active.subject, active.signal).then(() => driver.name)
      : Promise.race([reader.promise, seenDone(active, AbortSignal.any([active.signal, over.signal]))]);
    const by = await Promise.race([work, stopped]);
    const verdict = active.heed();
    if (verdict || by === undefined) return verdict;
    await core.emit({ type: 'run.hands', at: Date.now(), run, state: 'done', by });
    return undefined;
  } catch (error) {
    const verdict = active.heed();
    if (verdict) return verdict;
    if (!driver || isStorageError(error) || !(error instanceof Error)) throw error;
    const next = error instanceof KfsError && error.next ? ` (${error.next})` : '';
    return { outcome: 'failed', reason: `the ${driver.name} couldn't do this: ${error.message}${next}` };
  } finally {
    active.handsDone = undefined;
    over.abort();
  }
}

/**
 * The check looks by itself while the person is at work. That it holds says that the work is done only if it did not
 * hold before: a machine that is to be installed anew passes it until the stick is in. Where nobody is there to say so,
 * an event, whose check was not looked at yet, is taken at its word.
 */
async function seenDone({ step, machine, fields }: ActiveRun, signal: AbortSignal): Promise<string> {
  let counts = fields.unattended === true && step.kind === 'event';
  const backoff = new Backoff(1000, 10_000);
  while (step.check && !signal.aborted) {
    await backoff.wait(signal);
    const looked = await machine
      .capture(step.check.text, fields.env, step.timeoutMs, signal)
      .catch(() => undefined);
    const holds = looked?.status === 0 && !looked.timedOut;
    if (holds && counts && !signal.aborted) return 'its check';
    if (!holds) counts = true;
  }
  return new Promise(() => {});
}
