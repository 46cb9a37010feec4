import { sequence } from './sequence.ts';

/** What a node does with a pod that belongs on it. */
export const podStarts = sequence({
  title: 'A node starts a pod',
  parts: ['API server', 'kubelet', 'containerd', 'CNI plugins'],
  steps: [
    {
      from: 'API server',
      to: 'kubelet',
      label: 'pod',
      text: 'The kubelet learns that a pod belongs on its machine.',
    },
    { at: 'kubelet', label: 'volumes', text: "It mounts the pod's volumes." },
    {
      from: 'kubelet',
      to: 'containerd',
      label: 'sandbox',
      text: 'It asks the container runtime for a sandbox, which gives the pod its own network namespace.',
    },
    {
      from: 'containerd',
      to: 'CNI plugins',
      label: 'network',
      text: 'The runtime calls the CNI plugins, which give the pod its network interface and address.',
    },
    {
      from: 'kubelet',
      to: 'containerd',
      label: 'containers',
      text: 'The kubelet has the runtime pull the images and start the containers.',
    },
    {
      at: 'kubelet',
      label: 'probes',
      text: 'It probes the containers, and restarts them if necessary.',
    },
    { from: 'kubelet', to: 'API server', label: 'status', text: "It reports the pod's address and state." },
  ],
});
