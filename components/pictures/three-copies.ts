import type { Network } from './network.ts';

/** Where Ceph keeps three objects, with three machines and with four. */
export const threeCopies: Network = {
  title: 'Each of three machines has a copy of each object',
  caption:
    'A client writes to the marked copy, the primary. That OSD passes the write on to the other two, and confirms it when all three have stored it.',
  name: 'your network',
  below: [
    { name: 'n1', text: 'one disk, with its OSD', holds: [{ marked: 'object A' }, 'object B', 'object C'] },
    { name: 'n2', text: 'one disk, with its OSD', holds: ['object A', { marked: 'object B' }, 'object C'] },
    { name: 'n3', text: 'one disk, with its OSD', holds: ['object A', 'object B', { marked: 'object C' }] },
  ],
};

export const fourMachines: Network = {
  title: 'Four machines share three copies of each object',
  caption: 'Each object still has three copies. The marked ones have moved to the new disk.',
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
