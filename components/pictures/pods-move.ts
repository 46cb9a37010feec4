import { sequence } from './sequence.ts';

/** What happens to the pods of a machine that has failed, and how long each part takes. */
export const podsMove = sequence({
  title: 'The pods of a failed machine start on another one',
  parts: ['failed machine', 'controller manager', 'scheduler', 'other machine'],
  steps: [
    {
      from: 'failed machine',
      to: 'controller manager',
      label: 'no lease',
      text: 'The kubelet no longer renews its lease. After 50 seconds, the controller manager marks the node as NotReady.',
    },
    {
      at: 'controller manager',
      label: 'delete',
      text: 'The controller manager evicts each pod of that node when its toleration expires, by default after five minutes, and creates a new one.',
    },
    {
      from: 'controller manager',
      to: 'scheduler',
      label: 'new pods',
      text: 'The scheduler chooses a healthy node.',
    },
    {
      from: 'scheduler',
      to: 'other machine',
      label: 'start',
      text: 'The kubelet there starts the pods, and the Service sends them requests.',
    },
  ],
});
