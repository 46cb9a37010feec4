import assert from 'node:assert/strict';
import { type Answers, parseMachine, planFrom } from '../answers.ts';
import { composePlan } from '../compose.ts';
import { parsePlan } from '../load.ts';
import type { Plan } from '../plan.ts';

export const planIn = (text: string): Plan => parsePlan(text, 'cluster.yaml').plan ?? assert.fail(text);

/** The text that `kfs plan init` writes for one machine with these further keys. */
export const initText = (keys = '', answers: Answers = {}): string =>
  composePlan(
    planFrom({
      subnet: '10.77.0.0/24',
      workstation: '10.77.0.2',
      machine: [parseMachine(`mac=52:54:00:00:00:01,address=10.77.0.11,disk=/dev/sda,${keys}`)],
      ...answers,
    }),
  );
