/** The real book on a lab machine, from an empty disk to the end of etcd. Of the cluster's software, it needs only etcd. */
import type { Suite } from '../harness/suite.ts';
import { UP } from './book-lab.ts';
import { inLab } from './in-lab.ts';

const CHAPTERS = ['--from', 'one-machine/roots-of-trust', '--to', 'one-machine/etcd'];

/** As behind NAT: the machine can't open a connection to the workstation, so its software must come through ssh. */
const FIREWALL = `add table inet workstation
add chain inet workstation input { type filter hook input priority 0; }
add rule inet workstation input iifname != lo tcp flags & (syn | ack) == syn drop`;

export const labEtcdSuite: Suite = {
  name: 'lab-etcd',
  scope: 'lab',
  minutes: 10,
  beside: true,
  about:
    'the book through etcd on a lab machine that cannot reach the workstation, with --prove and then --twice',
  run: inLab('lab-etcd', async lab => {
    await lab.succeeds(UP);
    await lab.succeeds(['lab', 'exec', '--', 'nft', FIREWALL]);
    await lab.runBook('--to', 'plan-env', '--fresh');
    await lab.runBook(...CHAPTERS, '--fresh', '--prove', '--destroy', 'n1');
    await lab.runBook(...CHAPTERS, '--twice');
  }),
};
