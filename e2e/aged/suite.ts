/** Slow: what months and years do to a cluster that was built by the book. */
import { compileBook } from '../../runner/book/compile.ts';
import { CHECKOUT } from '../../runner/state.ts';
import { UP } from '../book/book-lab.ts';
import { lastStepOf } from '../book/shortest-way.ts';
import type { Suite } from '../harness/suite.ts';
import { type Trials, tryInOrder } from '../living/trials.ts';
import { startAfterMonth } from './month.ts';
import { renew } from './renewal.ts';
import { addSitesAndBackups, passYears } from './years.ts';

/** From the first chapter that brings certificates to the machine, to the last that brings one of `kfs pki`. */
const CHAPTERS = ['etcd', 'base-services', 'ceph', 'control-plane', 'node'].map(
  name => `one-machine/${name}`,
);

const lastStep = async (): Promise<string> => lastStepOf(await compileBook(CHECKOUT), CHAPTERS.at(-1)!);

const TRIALS: Trials = {
  'one machine runs pods': async lab => {
    await lab.kfs(...UP);
    await lab.build(await lastStep());
  },
  'renewed certificates reach every running program': lab => renew(lab, CHAPTERS),
  'a lab that was saved a month ago starts again': lab => startAfterMonth(lab, CHAPTERS),
  'the cluster gets sites and backups': async lab => addSitesAndBackups(lab, await lastStep()),
  'after three years in which nobody touches it, it serves its sites and takes a backup': passYears,
};

export const agedSuite: Suite = {
  name: 'aged',
  scope: 'full',
  minutes: 55,
  about: 'renewed certificates reach every service, and a cluster works a month later, and three years later',
  run: tryInOrder('aged', () => TRIALS),
};
