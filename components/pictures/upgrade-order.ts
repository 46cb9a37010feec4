import type { Tracks } from './tracks.ts';

/** The order of an upgrade on three machines, and of its way back. */
export const upgradeOrder: Tracks = {
  title: 'Three machines go up by a minor version, and back',
  tracks: [
    {
      name: 'Up',
      stations: [
        { part: 'etcd', text: 'One member after the other, so two always have the majority.' },
        { part: 'API servers', text: 'One after the other. Each first gives the API’s address away.' },
        { part: 'controllers', text: 'They follow when no older API server is left.' },
        { part: 'kubelets', text: 'Each node is drained, restarts its kubelet, and takes pods again.' },
      ],
    },
    {
      name: 'Back',
      stations: [
        { part: 'kubelets', text: 'They go first, because none may be newer than an API server.' },
        { part: 'controllers', text: 'The same rule holds for them.' },
        { part: 'etcd', text: 'Only by a patch. A minor version has no way back.' },
        { part: 'API servers', text: 'They go last.' },
      ],
    },
  ],
};
