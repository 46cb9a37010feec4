/**
 * Which machines a first run is for. The book itself would write the plan of its example, for machines that nobody
 * has; so the lab's plan, or one of the reader's own, comes first.
 */

import { KfsError } from '../../../base/errors.ts';
import type { ClusterRunner } from '../../../cluster/plan/for-runner.ts';
import { loadPlan } from '../../../cluster/plan/load.ts';
import type { Step } from '../../../runner/book/manifest.ts';
import { ofLab } from '../../../runner/plan.ts';
import { subjectsOfStep } from '../../../runner/run/cells/subjects.ts';
import type { Selection } from '../../../runner/run/runner.ts';
import { chosenSteps } from '../../../runner/run/series/chosen.ts';
import { CHECKOUT } from '../../../runner/state.ts';
import type { Globals } from '../../context.ts';
import { prompt } from '../../terminal/prompt.ts';

/** Whether the run is in the lab, by flag or by answer. The runner has the plan then. */
export async function firstPlan(
  runner: ClusterRunner,
  selection: Selection,
  asked: { lab: boolean; mayAsk: boolean },
  context: Globals,
): Promise<boolean> {
  const plan = runner.plan();
  if (asked.lab) {
    if (plan && !ofLab(plan)) throw notOfLab(context.paths.plan);
    await takeLab(runner, context);
    return true;
  }
  if (plan || context.book !== CHECKOUT || !needsPlan(runner, selection)) return false;
  if (!asked.mayAsk) {
    if (!writesUnasked(runner, selection)) return false;
    throw new KfsError('plan-missing', 'there is no plan, so kfs has no machines to run the book on', {
      next: 'use a virtual machine (`kfs run --lab`), or describe your own machines (`kfs plan init`)',
    });
  }
  const inLab = (await askWhich()) === 'lab';
  if (inLab) await takeLab(runner, context);
  else {
    const { initByAsking } = await import('../plan/init.ts');
    await initByAsking(context);
    runner.setPlan(loadPlan(context.paths.plan));
  }
  return inLab;
}

/** The step that writes the example's plan is on the workstation, and is known by the file that it names. */
const needsPlan = (runner: ClusterRunner, selection: Selection): boolean =>
  chosenSteps(runner.manifest(), selection).some(
    step => subjectsOfStep(step, null).length === 0 || writesPlan(step),
  );

const writesPlan = ({ variables }: Step): boolean => variables.includes('KFS_PLAN');

/** The steps that write the example's plan; the others only read it, as all do that depend on its fields. */
const writersIn = (steps: Step[]): Step[] =>
  steps.filter(step => step.kind === 'step' && !step.when && writesPlan(step));

/** Whether the example's plan would be written on the way. Whoever names its step, or ends with it, wants that plan. */
function writesUnasked(runner: ClusterRunner, selection: Selection): boolean {
  const named = [...selection.what, selection.to];
  return writersIn(chosenSteps(runner.manifest(), selection)).some(({ id }) => !named.includes(id));
}

async function takeLab(runner: ClusterRunner, context: Globals): Promise<void> {
  const { readyLab } = await import('./lab-ready.ts');
  await readyLab(context);
  runner.setPlan(loadPlan(context.paths.plan));
  // The plan is there before the step that would write it, so `--prove` must not expect that step's check to fail.
  const writers = writersIn(runner.manifest().steps);
  if (writers.length > 0)
    await runner.series({ what: writers.map(({ id }) => id) }, { by: 'cli', mode: 'run' });
}

const notOfLab = (file: string): KfsError =>
  new KfsError('usage', `the plan ${file} is for your own machines, not for the lab`, {
    next: 'leave out --lab, or use another state directory for the lab: kfs --state DIR run --lab',
  });

const askWhich = () =>
  prompt('you left before anything ran', ({ select }) =>
    select({
      message: 'Which machines should run the book?',
      choices: [
        { value: 'lab', name: 'the lab, a virtual machine on this computer' },
        { value: 'own', name: 'your own machines (kfs will ask for their addresses and disks)' },
      ],
    }),
  );
