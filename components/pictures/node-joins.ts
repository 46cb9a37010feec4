import { sequence } from './sequence.ts';

/** How a new node gets its two certificates. */
export const nodeJoins = sequence({
  title: 'A new node gets its two certificates',
  caption: 'Requests and certificates are objects in the API server. The other components watch them.',
  parts: ['kubelet', 'API server', 'controller manager', 'approver'],
  steps: [
    {
      from: 'kubelet',
      to: 'API server',
      label: 'request',
      text: 'With the bootstrap token, the kubelet requests a client certificate.',
    },
    {
      at: 'controller manager',
      label: 'approve',
      text: "The controller manager approves the request, because the rules below allow it for the token's group.",
    },
    {
      from: 'controller manager',
      to: 'API server',
      label: 'certificate',
      text: 'It signs the certificate with the Kubernetes CA.',
    },
    {
      from: 'API server',
      to: 'kubelet',
      label: 'certificate',
      text: 'From now on, the kubelet proves its identity with this certificate.',
    },
    {
      from: 'kubelet',
      to: 'API server',
      label: 'request',
      text: 'As a node, it requests a serving certificate.',
    },
    {
      at: 'approver',
      label: 'approve',
      text: "Kubernetes doesn't approve these requests. The book’s approver does, if the name and the address match your plan.",
    },
    {
      from: 'controller manager',
      to: 'API server',
      label: 'certificate',
      text: 'The controller manager signs this certificate too.',
    },
    {
      from: 'API server',
      to: 'kubelet',
      label: 'certificate',
      text: 'Now the API server can verify the kubelet when it connects.',
    },
  ],
});
