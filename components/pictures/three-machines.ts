import type { Network } from './network.ts';

const ALIKE = [
  'API server and controllers',
  'member of etcd',
  "Ceph's monitor, and a disk",
  'kubelet, with pods',
];

/** The cluster at the end of the chapter. */
export const threeMachines: Network = {
  title: 'Three machines with the same programs',
  caption:
    "Any two machines have a majority in etcd and among Ceph's monitors, and two copies of your data. The API's address exists only once, and moves to a machine that works.",
  name: 'your network',
  below: [
    { name: 'n1', address: '10.77.0.11', holds: [...ALIKE, { marked: "the API's address" }] },
    { name: 'n2', address: '10.77.0.12', holds: ALIKE },
    { name: 'n3', address: '10.77.0.13', holds: ALIKE },
  ],
};
