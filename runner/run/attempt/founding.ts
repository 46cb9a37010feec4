/**
 * A step with `founds` must not start a second cluster beside one that exists. Its machine can't tell a member that is off
 * from one that was never installed, but the journal can.
 */
import { KfsError } from '../../../base/errors.ts';
import type { ActiveRun, Verdict } from '../active-run.ts';
import type { Core } from '../core.ts';
import { wasProven } from '../turns.ts';
import { see } from './machine-seen.ts';

/** Called when the step is about to run. A machine that has joined the others passes its check and doesn't get here. */
export async function secondFounding(core: Core, active: ActiveRun): Promise<Verdict | undefined> {
  const { step, subject, fields, signal } = active;
  const service = step.founds;
  if (service === undefined) return undefined;
  const isRepeated = fields.mode === 'force' || core.cells().stale({ step: step.id, subject }) !== undefined;
  if (isRepeated && wasProven(core, step, subject)) return undefined;
  const others = () => membersOf(core, service).filter(name => name !== subject);
  // A machine that was installed again is no member, which the journal learns only when it sees the machine.
  await Promise.all(others().map(name => see(core, core.hosts.machine(name), signal).catch(unanswered)));
  const stopped = active.heed();
  if (stopped || others().length === 0) return stopped;
  const members = others().join(', ');
  return {
    outcome: 'refused',
    code: 'refused',
    reason: `${service} already has a cluster on ${members}, so ${subject} must not bootstrap a second one: start ${service} on ${members}, then use --force to repeat the one-time step above that lets ${subject} join (if that data is lost for good, install ${members} again, or take them out of the plan)`,
  };
}

/** The machines of the plan that have started the service since they were installed. */
function membersOf(core: Core, service: string): string[] {
  const starters = core.book.manifest.steps.filter(({ restarts }) => restarts?.includes(service));
  const names = core.book.plan?.machines.map(({ name }) => name) ?? [];
  return names.filter(name => starters.some(step => wasProven(core, step, name)));
}

function unanswered(error: unknown): void {
  if (!(error instanceof KfsError) && (error as Error).name !== 'AbortError') throw error;
}
