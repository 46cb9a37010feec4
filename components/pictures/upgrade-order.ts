import type { Tracks } from './tracks.ts';

/** The order of an upgrade on three machines, and of its way back. */
export const upgradeOrder: Tracks = {
  title: 'The order of a minor upgrade and of its rollback, on three machines',
  tracks: [
    {
      name: 'Upgrade',
      stations: [
        { part: 'etcd', text: 'One member at a time, so the other two keep the quorum.' },
        { part: 'API servers', text: 'One at a time. Each first releases the virtual IP.' },
        { part: 'controllers', text: 'They follow when no older API server is left.' },
        { part: 'kubelets', text: 'Each node is drained, restarts its kubelet, and is uncordoned.' },
      ],
    },
    {
      name: 'Rollback',
      stations: [
        {
          part: 'kubelets',
          text: 'They go first, because the version skew policy allows none to be newer than an API server.',
        },
        { part: 'controllers', text: 'The same rule applies.' },
        { part: 'etcd', text: 'Only a patch release can be rolled back, not a minor version.' },
        { part: 'API servers', text: 'They go last.' },
      ],
    },
  ],
};
