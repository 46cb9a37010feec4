/** A machine dies long after it has joined, and a blank one takes its name. */
import { join } from 'node:path';
import { execa } from 'execa';
import { statePaths } from '../../runner/state.ts';
import { type Counts, sumOf } from '../harness/suite.ts';
import { succeeds, untilFailure } from './book-run.ts';
import type { Tell } from './figures.ts';
import { joinWithRunner } from './power-on.ts';

export const replace = (state: string, name: string, signal: AbortSignal, tell?: Tell): Promise<Counts> =>
  untilFailure([
    () => expireToken(state),
    () => succeeds(state, ['lab', 'power', name, 'cut'], signal),
    () => succeeds(state, ['lab', 'wipe', name], signal),
    () => joinWithRunner(state, [name], signal, tell),
  ]);

/** Deletes the token for new nodes, as the cluster does a day after the last one has joined. */
async function expireToken(state: string): Promise<Counts> {
  const tokens = ['--namespace=kube-system', '--field-selector=type=bootstrap.kubernetes.io/token'];
  await execa(join(statePaths(state).bin, 'kubectl'), ['delete', 'secrets', ...tokens]);
  return sumOf();
}
