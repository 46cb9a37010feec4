import type { Network } from './network.ts';

/** What is where, once the cluster takes backups. */
export const backupPlaces: Network = {
  title: 'Where the backups and their passphrases are kept',
  caption:
    'One passphrase opens the repository, and the other opens the encrypted keys inside it. The machines hold only the backup passphrase. The target holds neither, so it may belong to somebody else.',
  name: 'every night, encrypted',
  above: [
    {
      name: 'the target',
      text: 'In another house, if you can.',
      holds: ['etcd’s objects', 'all volumes and images', 'the plan and the encrypted keys', 'the software'],
    },
  ],
  below: [
    {
      name: 'a control machine',
      text: 'Reads etcd and Ceph, and sends what has changed.',
      holds: [{ marked: 'the backup passphrase' }],
    },
    {
      name: 'your paper copy',
      text: 'Not in the same room as the cluster.',
      holds: [{ marked: 'the backup passphrase' }, { marked: 'the key passphrase' }],
    },
  ],
};
