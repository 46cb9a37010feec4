/** What labs share is built before the tests that have a limit: on a cold cache it takes longer than a test may. */

import type { Suite } from '../harness/suite.ts';
import { inLab } from './book-lab.ts';
import { succeeds, sumOf } from './book-run.ts';
import { inFreshLab } from './fresh-lab.ts';

export const labBuildSuite: Suite = {
  name: 'lab-build',
  about:
    "the lab's kernel and the operating system's image, if the cache does not have them (a quarter of an hour)",
  run: inLab(({ signal }) =>
    inFreshLab('lab-build', { signal }, async (state, up) =>
      sumOf(up, await succeeds(state, ['image', 'build'], signal)),
    ),
  ),
};
