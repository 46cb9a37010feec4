import { sequence } from './sequence.ts';

/** How far a Deployment gets while the cluster has no node. */
export const deploymentWaits = sequence({
  title: 'A Deployment creates pods that wait for a node',
  caption: "All of them read from the API server and write to it. They don't call each other.",
  parts: ['you', 'API server', 'controller manager', 'scheduler'],
  steps: [
    { from: 'you', to: 'API server', label: 'Deployment', text: 'You create a Deployment.' },
    {
      from: 'controller manager',
      to: 'API server',
      label: 'ReplicaSet',
      text: 'The Deployment controller creates a ReplicaSet, which represents one version of the application.',
    },
    {
      from: 'controller manager',
      to: 'API server',
      label: '2 pods',
      text: 'The ReplicaSet controller creates two pods.',
    },
    {
      from: 'scheduler',
      to: 'API server',
      label: 'event',
      text: 'The scheduler looks for a node for each pod, and records why it found none: no nodes available.',
    },
  ],
});
