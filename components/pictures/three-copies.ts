import type { Network } from './network.ts';

/** Where Ceph keeps three objects, with three machines and with four. */
export const threeCopies: Network = {
  title: 'Each of three machines has a replica of each object',
  caption:
    'A client writes to the marked replica, the primary. That OSD passes the write on to the other two, and acknowledges it when all three have stored it.',
  name: 'your network',
  below: [
    { name: 'n1', text: 'one disk, with its OSD', holds: [{ marked: 'object A' }, 'object B', 'object C'] },
    { name: 'n2', text: 'one disk, with its OSD', holds: ['object A', { marked: 'object B' }, 'object C'] },
    { name: 'n3', text: 'one disk, with its OSD', holds: ['object A', 'object B', { marked: 'object C' }] },
  ],
};

export const fourMachines: Network = {
  title: 'Four machines share three replicas of each object',
  caption: 'Each object still has three replicas. The marked ones have moved to the new disk.',
  name: 'your network',
  below: [
    { name: 'n1', text: 'all roles', holds: ['object B', 'object C', 'object D'] },
    { name: 'n2', text: 'all roles', holds: ['object A', 'object C', 'object D'] },
    { name: 'n3', text: 'all roles', holds: ['object A', 'object B', 'object D'] },
    {
      name: 'n4',
      text: '`storage` and `node`',
      holds: [{ marked: 'object A' }, { marked: 'object B' }, { marked: 'object C' }],
    },
  ],
};
