import type { Network } from './network.ts';

/** What is where, once the cluster takes backups. */
export const backupPlaces: Network = {
  title: 'The cluster, the target, and the paper',
  caption:
    'One passphrase opens the repository, and the other opens the sealed keys inside it. The machines know only that of the backups. The target knows neither, so it may belong to somebody else.',
  name: 'every night, encrypted',
  above: [
    {
      name: 'the target',
      text: 'In another house, if you can.',
      holds: ['etcd’s objects', 'all volumes and images', 'the plan and the sealed keys', 'the software'],
    },
  ],
  below: [
    {
      name: 'a control machine',
      text: 'Reads etcd and Ceph, and sends what has changed.',
      holds: [{ marked: 'the backups’ passphrase' }],
    },
    {
      name: 'your paper',
      text: 'Not in the same room as the cluster.',
      holds: [{ marked: 'the backups’ passphrase' }, { marked: 'the keys’ passphrase' }],
    },
  ],
};
