import type { Network } from './network.ts';

const ALIKE = [
  'API server and controllers',
  'member of etcd',
  "Ceph's monitor, and a disk",
  'kubelet, with pods',
];

/** The cluster at the end of the chapter. */
export const threeMachines: Network = {
  title: 'Three machines with the same components',
  caption:
    "Any two machines have a quorum in etcd and among Ceph's monitors, and two replicas of your data. One machine at a time holds the API's virtual IP, which fails over to a healthy one.",
  name: 'your network',
  below: [
    { name: 'n1', address: '10.77.0.11', holds: [...ALIKE, { marked: 'the virtual IP' }] },
    { name: 'n2', address: '10.77.0.12', holds: ALIKE },
    { name: 'n3', address: '10.77.0.13', holds: ALIKE },
  ],
};
