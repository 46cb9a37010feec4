/** Known faults in what is built, said where continuous integration shows it. Data of today fail no test of yesterday. */
import { join } from 'node:path';
import { CHECKOUT } from '../../runner/state.ts';
import { runCommand, type Suite } from './suite.ts';

export const faultsSuite: Suite = {
  name: 'faults',
  about: 'known faults in what is built: a message, and never a failure',
  run: async ({ signal }) => {
    await runCommand(join(CHECKOUT, 'kfs'), ['software', 'faults'], signal);
    return { passed: 0, failed: 0, skipped: 0 };
  },
};
