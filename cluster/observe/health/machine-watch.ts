/** When one machine is asked what: its pulse all the time, and `kfs-status` now and then. */

import type { Machine } from '../../../runner/machine/machine.ts';
import type { LabState } from '../../in-lab/messages.ts';
import type { Plan } from '../../plan/plan.ts';
import { followPulse, type Pulse } from './pulse.ts';
import { hasRested, keepReading, LONGEST_REST_MS, type Reading } from './reading.ts';
import { hasCurrentStatus, isUnplugged, type MachineSeen, reachOf } from './seen.ts';
import { askStatus, type Status } from './status.ts';

const PULSE_MS = 1000;
/** sshd stops listening to a client that fails to log in more often than this (PerSourcePenalties). */
const RETRY_MS = 5000;
/** `kfs-status` starts a dozen programs, and `sudo` logs each call. */
const STATUS_MS = { well: 30_000, unwell: 10_000, stirred: 3000 };

interface Watched {
  name: string;
  plan(): Plan;
  machine(): Machine;
  lab(): LabState | undefined;
  stirredAt(): number;
  /** For a single report. */
  once: boolean;
}

export function watchMachine(watched: Watched, signal: AbortSignal): MachineSeen {
  const planned = () => watched.plan().machines.find(({ name }) => name === watched.name);
  const canAsk = () => planned() !== undefined && !isUnplugged(watched.lab());

  // It ends only by failing, and writes its answers into the reading meanwhile.
  const pulse = {
    ask: () => {
      const due = (idleMs: number) => isPulseDue(seen, idleMs, watched.once, Date.now());
      const asked = { roles: planned()?.roles ?? [], api: watched.plan().api.address, due };
      return followPulse(watched.machine(), asked, answer => hear(seen, answer, Date.now()), signal);
    },
    due: (idleMs: number) => canAsk() && idleMs >= RETRY_MS,
  };
  const status = {
    ask: () => askStatus(watched.machine(), signal),
    due: (idleMs: number, reading: Reading<Status>) => {
      const { value, problem, askedAt = 0 } = reading;
      if (!canAsk() || reachOf(seen, Date.now()) !== 'answers') return false;
      if (!hasCurrentStatus(seen)) return true;
      if (watched.once) return false;
      if (problem || askedAt < watched.stirredAt()) return hasRested(reading, idleMs, STATUS_MS.stirred);
      return hasRested(reading, idleMs, value?.some(({ ok }) => !ok) ? STATUS_MS.unwell : STATUS_MS.well);
    },
  };
  const seen: MachineSeen = {
    since: Date.now(),
    pulse: keepReading<Pulse>(pulse, signal),
    status: keepReading(status, signal),
  };
  return seen;
}

/** Only a full answer brings a silent machine back. */
export const isPulseDue = (seen: MachineSeen, idleMs: number, once: boolean, now: number): boolean =>
  idleMs >= (once && reachOf(seen, now) === 'answers' ? LONGEST_REST_MS : PULSE_MS);

/** A bare sign of life keeps a machine answering. It doesn't bring one back, because what we know of that one is old. */
export function hear(seen: MachineSeen, answer: Pulse | undefined, now: number): void {
  const { pulse, goneAt = -1 } = seen;
  if (!answer) {
    if (pulse.at === undefined) seen.since = now;
    else if (reachOf(seen, now) === 'answers') pulse.at = now;
    return;
  }
  // After a mere pause on the same connection, the last result of `kfs-status` still counts.
  if (pulse.problem || goneAt >= (pulse.at ?? 0)) seen.backAt = now;
  Object.assign(pulse, { value: answer, at: now });
  delete pulse.problem;
}
