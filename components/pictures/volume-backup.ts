import { sequence } from './sequence.ts';

/** How the backup reads a block device that a pod is using. */
export const volumeBackup = sequence({
  title: 'A volume is read while its pod keeps writing',
  parts: ['volume', 'snapshot', 'clone', 'target'],
  steps: [
    {
      from: 'volume',
      to: 'snapshot',
      label: 'freeze',
      text: 'Ceph keeps the volume as it is at this moment. The pod keeps writing.',
    },
    {
      from: 'snapshot',
      to: 'clone',
      label: 'clone',
      text: 'A snapshot can’t be written, but ext4 must replay its journal before you can read it. A clone can be written.',
    },
    { at: 'clone', label: 'mount', text: 'The machine mounts the clone, and sees ordinary files.' },
    {
      from: 'clone',
      to: 'target',
      label: 'restic',
      text: 'restic reads all files, and sends what has changed. Then the clone and the snapshot are removed.',
    },
  ],
});
