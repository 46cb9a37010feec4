/** A lab for the tests of one `describe`: n1 runs the test image before the first test, and nothing is left after the last. */
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before } from 'node:test';
import { ensureTestImage } from '../image/test-image.ts';
import type { Lab } from '../lab.ts';
import { closedLab, planOf, switchOn } from './support.ts';

export function withOneMachine(
  name: string,
  ready: (made: { folder: string; lab: Lab; image: string }) => void,
): void {
  let folder: string;
  let lab: Lab;
  before(async () => {
    folder = await mkdtemp(join(tmpdir(), `kfs-${name}-`));
    const image = await ensureTestImage();
    lab = closedLab(join(folder, 'lab'));
    await lab.up({ plan: await planOf(folder, 1), settings: { image, memory: 512, disk: 2, data: 1 } });
    await switchOn(lab, 'n1');
    ready({ folder, lab, image });
  });
  after(async () => {
    await lab?.down({ erase: true });
    await rm(folder, { recursive: true, force: true });
  });
}
