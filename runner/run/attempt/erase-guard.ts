/**
 * What a step that destroys must not do: run because its check does not hold, where something was made before. A machine
 * that is off, still starting or cut off from the network fails each check, and so does one on which a single unit has
 * failed. Only whoever asks for it by `force` has it done again; a changed text is told of as any stale step is.
 */
import type { CellStatus } from '../../events.ts';
import type { ActiveRun, Verdict } from '../active-run.ts';
import type { Core } from '../core.ts';
import { type Looked, wasSilent } from './look.ts';

/** It was begun and not ended: what was there is gone already. */
const BEGUN: CellStatus[] = ['failed', 'interrupted', 'lost'];

/** Asked when the check before the step does not hold; a verdict when the step may not run for that. */
export async function guardErase(
  core: Core,
  active: ActiveRun,
  looked: Looked,
): Promise<Verdict | undefined> {
  const { step, subject, host, fields } = active;
  if (step.destroys === undefined || fields.mode === 'force') return undefined;
  const { settled } = core.cells().folded({ step: step.id, subject });
  const anyway = `to run the step anyway: \`kfs run ${step.id} --force --destroy ${subject}\``;
  if (wasSilent(looked)) {
    if (BEGUN.includes(settled) || (await isNew(core, subject))) return undefined;
    const why = `${host} doesn't respond, so the runner can't check whether this step is needed, and the step destroys ${step.destroys}`;
    const next = `run the step again when ${host} is reachable (${anyway})`;
    return { outcome: 'refused', reason: `${why}: ${next}`, code: 'machine-unreachable' };
  }
  if (settled !== 'done' && settled !== 'drifted') return undefined;
  const why = `the step is done, but its check fails now (${looked.reason})`;
  return {
    outcome: 'check-failed',
    reason: `${why}, and the runner doesn't destroy ${step.destroys} for that: find out what is wrong on ${host} (${anyway})`,
  };
}

/** Never seen, or with a disk on which nothing was ever written, where somebody can look at that. */
async function isNew(core: Core, subject: string): Promise<boolean> {
  if (!core.history.machine(subject)) return true;
  return (await core.power(subject)?.isBlank?.(subject)) ?? false;
}
