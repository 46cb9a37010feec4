import type { Timeline } from './timeline.ts';

/** Why a pod with a locked block device may leave a silent node: one picture for each reason for the silence. */
export const cableIsOut: Timeline = {
  title: 'A block device fails over from an unplugged machine',
  phases: [
    {
      from: 0,
      failing: true,
      name: 'The old pod is stuck',
      text: 'It still runs, but its writes reach no disk.',
    },
    {
      from: 0,
      to: 30,
      name: 'Ceph waits',
      text: 'After that, the lock’s owner counts as unresponsive, but it keeps the lock for now.',
    },
    {
      from: 0,
      to: 50,
      name: 'Kubernetes waits',
      text: 'Then it gives the node the taint `unreachable`.',
    },
    {
      from: 50,
      to: 60,
      name: 'The toleration expires',
      text: 'Kubernetes marks the pod for deletion.',
    },
    {
      from: 60,
      to: 60,
      name: 'The old client is fenced',
      text: 'Another node puts the old client on the blocklist, removes its lock, and deletes the pod.',
    },
    {
      from: 60,
      name: 'The new pod writes',
      text: "When the cable is back, the OSDs reject the old pod's writes.",
    },
  ],
};

export const kubeletHangs: Timeline = {
  title: 'A block device stays on a machine whose kubelet hangs',
  caption: 'In both cases, at most one pod can write at any moment.',
  phases: [
    {
      from: 0,
      failing: true,
      name: 'The old pod writes',
      text: 'Its machine still responds to Ceph, so it keeps the lock.',
    },
    {
      from: 0,
      to: 60,
      name: 'Kubernetes waits',
      text: "It can't tell this case from the first, and marks the pod for deletion.",
    },
    {
      from: 60,
      name: 'The new pod waits',
      text: 'No node may take the lock until the kubelet has terminated the old pod.',
    },
  ],
};
