import type { Network } from './network.ts';

/** The network of the book's examples. */
export const homeNetwork: Network = {
  title: 'The router, the workstation, and the first machine on one network',
  caption:
    "The network has 254 addresses, from .1 to .254. The API has one of its own, which the router gives to no device. At first, `n1` holds it. Later, it becomes a virtual IP that can fail over to another machine, and the API's clients keep their settings.",
  name: 'your network: `10.77.0.0/24`',
  above: [
    { name: 'the router', address: '10.77.0.1', text: 'Assigns addresses, and provides DNS and the time.' },
    {
      name: 'the workstation',
      address: '10.77.0.2',
      text: 'Needs a static lease too, because the machines download from it.',
    },
  ],
  below: [
    {
      name: 'the machine n1',
      address: '10.77.0.11',
      text: 'Has a static lease for its MAC address, `52:54:00:77:00:11`.',
      holds: [{ marked: 'the API: `10.77.0.10`' }],
    },
    { name: 'n2', address: '10.77.0.12', text: 'Joins later, if you like.', absent: true },
    { name: 'n3', address: '10.77.0.13', text: 'Joins at the same time.', absent: true },
  ],
};
