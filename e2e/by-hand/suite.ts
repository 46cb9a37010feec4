/** Slow: the book from empty disks, with each text pasted into a terminal. No step meets the runner. */

import { compileBook } from '../../runner/book/compile.ts';
import { CHECKOUT } from '../../runner/state.ts';
import type { BookLab } from '../book/book-lab.ts';
import { inLab } from '../book/in-lab.ts';
import type { Suite } from '../harness/suite.ts';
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
  run: inLab('by-hand', lab => {
    const reader = new Reader(lab.state, lab.log, lab.signal);
    return readBook(reader, lab).finally(() => reader.closeTerminals());
  }),
};

async function readBook(reader: Reader, lab: BookLab): Promise<void> {
  const { steps } = await compileBook(CHECKOUT);
  const scaleOut = steps.filter(({ chapter }) => chapter === SCALE_OUT);
  const oneMachine = steps.slice(0, steps.indexOf(scaleOut[0]!));
  const take = async (pastes: Paste[]) => {
    for (const paste of pastes)
      await lab.holds(`${paste.step.id}  ${paste.subject}`, () => reader.take(paste));
  };

  const startLab = commands('Start the lab').replaceAll('lab up', 'lab up --closed');
  await reader.changePlan(startLab);
  const one = lab.plan;
  await take(pastesOf(oneMachine, one));
  if (!lab.context.full) return;
  await reader.changePlan(`./kfs plan add 2\n${startLab}`);
  await take([...pastesAfterAdding(oneMachine, one, lab.plan), ...pastesOf(scaleOut, lab.plan)]);
}
