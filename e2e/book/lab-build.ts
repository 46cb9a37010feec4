/** What the scope `lab` uses is built before its tests, because on a cold cache that takes longer than a test may. */
import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Suite } from '../harness/suite.ts';
import { BookLab, UP } from './book-lab.ts';
import { inLab } from './in-lab.ts';
import { goOn } from './trial.ts';

/** etcd for its chapter, and the others for the tests of container images. Kubernetes would take as long as the kernel. */
const COMPONENTS = ['etcd', 'crane', 'registry'];

export const labBuildSuite: Suite = {
  name: 'lab-build',
  scope: 'lab',
  minutes: 25,
  about:
    "builds what the cache lacks: the lab's kernel, the operating system's image, etcd, crane, and the registry",
  run: inLab('lab-build', async lab => {
    using state = mkdtempDisposableSync(join(tmpdir(), 'kfs-build-'));
    const building = new BookLab(state.path, lab.context).count(async other => {
      await other.succeeds(['image', 'build']);
      await other.succeeds(['software', 'build', '--no-mirror', ...COMPONENTS]);
    });
    const [built] = await Promise.all([building, lab.succeeds(UP).catch(goOn)]);
    lab.add(built);
  }),
};
