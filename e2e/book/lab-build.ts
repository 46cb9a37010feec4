/** What the scope `lab` uses is built before its tests, because on a cold cache that takes longer than a test may. */
import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Suite, sumOf } from '../harness/suite.ts';
import { inLab } from './book-lab.ts';
import { succeeds, untilFailure } from './book-run.ts';
import { inFreshLab } from './fresh-lab.ts';

/** etcd for its chapter, and the others for the tests of container images. Kubernetes would take as long as the kernel. */
const COMPONENTS = ['etcd', 'crane', 'registry'];

export const labBuildSuite: Suite = {
  name: 'lab-build',
  scope: 'lab',
  minutes: 25,
  about:
    "builds what the cache lacks: the lab's kernel, the operating system's image, etcd, crane, and the registry",
  run: inLab(async ({ signal }) => {
    using state = mkdtempDisposableSync(join(tmpdir(), 'kfs-build-'));
    const built = await Promise.all([
      inFreshLab('lab-build', { signal }, async (_state, up) => up),
      untilFailure([
        () => succeeds(state.path, ['image', 'build'], signal),
        () => succeeds(state.path, ['software', 'build', '--no-mirror', ...COMPONENTS], signal),
      ]),
    ]);
    return sumOf(...built);
  }),
};
