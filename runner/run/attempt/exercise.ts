/** An exercise begins in a lab that is well, and only one is under way at a time. */
import { ofLab } from '../../plan.ts';
import type { ActiveRun, Verdict } from '../active-run.ts';
import type { Core } from '../core.ts';
import { settle } from './look.ts';

const refused = (reason: string): Verdict => ({ outcome: 'refused', reason });

export async function exerciseRefusal(core: Core, active: ActiveRun): Promise<Verdict | undefined> {
  const { step, subject, fields } = active;
  const { exercises = [] } = core.book.manifest;
  const own = exercises.find(({ name }) => name === step.exercise?.name);
  if (!own) return undefined;
  if (!ofLab(core.book.plan)) return refused('exercises break things, so they run only in the lab');
  const cells = core.cells();
  if (step.id === own.solution)
    return cells.folded({ step: own.fault, subject }).run
      ? undefined
      : refused(`nothing is broken yet: begin with \`kfs exercise break ${own.name}\``);
  if (fields.mode === 'check') return undefined;
  const open = cells
    .all()
    .filter(
      cell =>
        cell.exercise === 'broken' || (cell.exercise && cell.status === 'running' && cell.step !== step.id),
    )
    .map(cell => core.step(cell.step))
    .find(fault => !cells.barred(fault));
  if (open) {
    const solve = `kfs exercise solve ${open.exercise?.name}`;
    return refused(`“${open.heading.text}” is still open: repair and check it, or give up with \`${solve}\``);
  }
  // After a reboot, a machine answers long before its pods do.
  const well = await settle(core, active, core.step(own.solution).check!.text, { patient: false });
  if (!well) return refused('you stopped the step');
  return well.holds
    ? undefined
    : refused(`this part is already unhealthy (${well.reason}): see \`kfs health\``);
}
