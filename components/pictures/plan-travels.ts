import { sequence } from './sequence.ts';

/** Who has the valid copy of the plan, the keys, and the progress. */
export const planTravels = sequence({
  title: 'The plan moves to the cluster and back',
  parts: ['workstation', 'cluster', 'new machine'],
  steps: [
    {
      at: 'workstation',
      label: 'has the plan',
      text: 'Your plan, your keys, and your progress are on the workstation, and it runs the steps.',
    },
    {
      from: 'workstation',
      to: 'cluster',
      label: 'away',
      text: '`kfs install away` copies them to the shared file system. The copy on the workstation is no longer valid.',
    },
    {
      at: 'cluster',
      label: 'has the plan',
      text: 'The three services start on the machine that holds the virtual IP.',
    },
    {
      from: 'cluster',
      to: 'new machine',
      label: 'install, join',
      text: 'They install new machines, run their steps, and add them to the plan.',
    },
    {
      from: 'cluster',
      to: 'workstation',
      label: 'back',
      text: '`kfs install back` copies everything back to the workstation, and deletes the keys in the cluster.',
    },
  ],
});
