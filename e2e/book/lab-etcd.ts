/** The real book on a lab machine, from an empty disk to the end of etcd. Of the cluster's software, it needs only etcd. */
import type { Suite } from '../harness/suite.ts';
import { inLab } from './book-lab.ts';
import { inTurn, runBook, succeeds } from './book-run.ts';
import { inFreshLab } from './fresh-lab.ts';

const CHAPTERS = ['--from', 'one-machine/roots-of-trust', '--to', 'one-machine/etcd'];

export const labEtcdSuite: Suite = {
  name: 'lab-etcd',
  scope: 'lab',
  minutes: 10,
  beside: true,
  about: 'the book on a lab machine, from an empty disk through etcd, with --prove and then --twice',
  run: inLab(({ signal, keep }) =>
    inFreshLab('lab-etcd', { signal, keep }, state =>
      inTurn([
        () => runBook(state, ['--to', 'plan-env', '--fresh'], signal),
        () => succeeds(state, ['software', 'build', 'etcd'], signal),
        () => runBook(state, [...CHAPTERS, '--fresh', '--prove', '--destroy', 'n1'], signal),
        () => runBook(state, [...CHAPTERS, '--twice'], signal),
      ]),
    ),
  ),
};
