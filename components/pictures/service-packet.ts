import { sequence } from './sequence.ts';

/** How a packet for a Service finds a pod, and how the answer comes back. */
export const servicePacket = sequence({
  title: 'A packet for a Service reaches one of its pods',
  caption:
    "A request to `web`, a Service with two pods that you'll create later in this chapter. The addresses are from our lab.",
  parts: ['a pod', 'the kernel', 'a pod of `web`'],
  values: {
    service: {
      step: 'node-by-name',
      find: /Name:\s+web\.book\.svc\S*\s+Address: ([\d.]+)/,
      value: '$1:80',
      otherwise: 'the Service',
    },
    chosen: { step: 'node-die', find: /1 : ([\d.]+) \. (\d+)/, value: '$1:$2', otherwise: 'the pod' },
  },
  steps: [
    {
      from: 'a pod',
      to: 'the kernel',
      label: 'to {service}',
      text: 'The first packet of a connection leaves the pod. `nat-prerouting` gets it before its route is chosen and jumps to `services`.',
    },
    {
      at: 'the kernel',
      label: 'find the Service',
      text: '`services` looks up the address, protocol, and port in the map `service-ips`, which names a chain for each Service.',
    },
    {
      at: 'the kernel',
      label: 'choose a pod',
      text: "The Service's chain chooses one of the pods at random and sets the new destination (`dnat`).",
    },
    {
      from: 'the kernel',
      to: 'a pod of `web`',
      label: 'to {chosen}',
      text: 'The pod gets the packet and sees who sent it.',
    },
    {
      from: 'a pod of `web`',
      to: 'the kernel',
      label: 'from {chosen}',
      text: 'Connection tracking records the change and reverses it for the reply.',
    },
    {
      from: 'the kernel',
      to: 'a pod',
      label: 'from {service}',
      text: 'The reply appears to come from the Service. Later packets skip the rules and go to the same pod.',
    },
  ],
});
