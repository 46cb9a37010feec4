import { sequence } from './sequence.ts';

/** How a claim becomes a directory that a pod can use. */
export const volumeClaim = sequence({
  title: 'A PersistentVolumeClaim gets its volume',
  parts: ['API server', 'provisioner', 'helper pod', 'kubelet'],
  steps: [
    {
      from: 'API server',
      to: 'provisioner',
      label: 'claim',
      text: 'The provisioner watches PersistentVolumeClaims and sees yours.',
    },
    {
      from: 'provisioner',
      to: 'helper pod',
      label: 'start',
      text: 'It starts a short-lived pod with the script `setup`.',
    },
    {
      at: 'helper pod',
      label: 'directory',
      text: 'The script creates a directory in `/var/lib/shared/volumes` and sets its quota to the size you requested.',
    },
    {
      from: 'provisioner',
      to: 'API server',
      label: 'volume',
      text: 'The provisioner creates the PersistentVolume, and the claim is bound to it.',
    },
    {
      at: 'kubelet',
      label: 'mount',
      text: 'When a pod uses the claim, its kubelet mounts the directory into the container.',
    },
  ],
});
