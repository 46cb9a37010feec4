import type { Network } from './network.ts';

/** What is where, once the cluster takes backups. */
export const backupPlaces: Network = {
  title: 'Where the backups and their passphrases are kept',
  caption:
    'Your passphrase opens the envelope, the envelope opens the backups, and your passphrase opens the keys inside them. The target can read none of this, so it may belong to somebody else.',
  name: 'every night, encrypted',
  above: [
    {
      name: 'the target',
      text: 'In another house, if you can.',
      holds: [
        'etcd’s objects',
        'all volumes and images',
        'the plan, keys, and software',
        'the sealed envelope',
      ],
    },
  ],
  below: [
    {
      name: 'a control machine',
      text: 'Reads etcd and Ceph, and sends what has changed.',
      holds: [{ marked: 'the machines’ passphrase' }],
    },
    {
      name: 'your paper copy',
      text: 'Not in the same room as the cluster.',
      holds: [{ marked: 'your passphrase' }, 'the target’s address and login'],
    },
  ],
};
