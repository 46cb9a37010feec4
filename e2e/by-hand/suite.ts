/** Slow: the book from empty disks, with each text pasted into a terminal. No step meets the runner. */

import { loadPlan } from '../../cluster/plan/load.ts';
import { compileBook } from '../../runner/book/compile.ts';
import { CHECKOUT } from '../../runner/state.ts';
import { inBookLab } from '../book/book-lab.ts';
import { untilFailure } from '../book/book-run.ts';
import { holds } from '../book/trial.ts';
import type { Counts, Suite } from '../harness/suite.ts';
import { commands } from './page.ts';
import { type Paste, pastesAfterAdding, pastesOf } from './pastes.ts';
import { Reader } from './reader.ts';

/** The chapter in which the reader adds machines, and with which the drills end. */
const SCALE_OUT = 'many-machines/scale-out';

export const byHandSuite: Suite = {
  name: 'by-hand',
  scope: 'full',
  minutes: 60,
  about:
    'a reader pastes the book for one machine into terminals; with --full also for three, through all drills',
  run: inBookLab('by-hand', async ({ state, paths, log }, { signal, full }) => {
    const reader = new Reader(state, log, signal);
    try {
      return await readBook(reader, paths.plan, signal, full);
    } finally {
      reader.closeTerminals();
    }
  }),
};

async function readBook(
  reader: Reader,
  planFile: string,
  signal: AbortSignal,
  grows = false,
): Promise<Counts> {
  const { steps } = await compileBook(CHECKOUT);
  const scaleOut = steps.filter(({ chapter }) => chapter === SCALE_OUT);
  const oneMachine = steps.slice(0, steps.indexOf(scaleOut[0]!));
  const take = (pastes: Paste[]) => untilFailure(pastes.map(paste => () => takePaste(reader, paste, signal)));

  const startLab = commands('Start the lab').replaceAll('lab up', 'lab up --closed');
  await reader.changePlan(startLab);
  const one = loadPlan(planFile);
  if (!grows) return take(pastesOf(oneMachine, one));
  return untilFailure([
    () => take(pastesOf(oneMachine, one)),
    async () => {
      await reader.changePlan(`./kfs plan add 2\n${startLab}`);
      const three = loadPlan(planFile);
      return take([...pastesAfterAdding(oneMachine, one, three), ...pastesOf(scaleOut, three)]);
    },
  ]);
}

const takePaste = (reader: Reader, paste: Paste, signal: AbortSignal): Promise<Counts> =>
  holds(`${paste.step.id}  ${paste.subject}`, signal, () => reader.take(paste).then(() => []));
