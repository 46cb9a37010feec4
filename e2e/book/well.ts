/** After a machine's start, Ceph can warn of slow heartbeats for 15 minutes. The book's checks don't wait that long. */
import { join } from 'node:path';
import { execa } from 'execa';
import { CHECKOUT } from '../../runner/state.ts';
import type { Counts } from '../harness/suite.ts';
import { holds, until } from './trial.ts';

/** One test: `kfs health` succeeds in time, and nobody has mended anything. */
export async function becomesWell(state: string, signal: AbortSignal): Promise<Counts> {
  const health = () => execa(join(CHECKOUT, 'kfs'), ['--state', state, 'health'], { cancelSignal: signal });
  process.stdout.write('\nwaiting until kfs health finds no problem\n');
  return holds('the cluster is well again', signal, () => until(health, signal).then(() => []));
}
