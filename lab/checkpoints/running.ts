/** What a checkpoint needs from a running lab: a pause of all machines, and a description of their hardware. */

import { basename, dirname } from 'node:path';
import { ask } from '../keeper/protocol.ts';
import { keeperPid } from '../launch.ts';
import type { LabPaths } from '../paths.ts';
import { readLaunch } from '../schemas.ts';

/** A machine that stood still for longer is dead for whoever waits for its answer. */
const STILL_LIMIT_MS = 60_000;

/** Does `work` while no machine does anything, all from the same moment on. */
export async function heldStill(paths: LabPaths, work: () => Promise<void>): Promise<void> {
  if (!(await keeperPid(paths))) return work();
  await ask(paths.socket, { type: 'freeze', limitMs: STILL_LIMIT_MS });
  try {
    await work();
  } finally {
    await ask(paths.socket, { type: 'thaw' });
  }
}

/** What the machines run on, and how large they are: the same words for the same machines. Empty while the lab is down. */
export async function madeOf(paths: LabPaths): Promise<string> {
  if (!(await keeperPid(paths))) return '';
  const { settings, kernel, emulator } = readLaunch(paths);
  const { image, mirror, ...sizes } = settings;
  return JSON.stringify([sizes, image ?? '', kernel && basename(dirname(kernel.linux)), emulator?.argv]);
}
