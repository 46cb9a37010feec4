import type { Timeline } from './timeline.ts';

/** Ceph's default waits, for the machine that it misses most. */
export const storageWaits: Timeline = {
  title: 'Ceph’s timeouts after a machine stops responding',
  caption:
    'The worst case: the machine had a disk, a monitor, and the active metadata server. The bars are the waits of the table below. The work between them adds a few seconds.',
  phases: [
    {
      from: 0,
      failing: true,
      name: 'The machine stops responding',
      text: 'It may be off, or only slow.',
    },
    {
      from: 0,
      to: 10,
      name: 'The monitors wait',
      text: 'Then the other two hold an election.',
    },
    {
      from: 0,
      to: 20,
      name: 'The OSDs wait',
      text: 'Then they report the disk as down, and Ceph writes to the other two replicas.',
    },
    {
      from: 0,
      to: 30,
      name: 'A kernel waits',
      text: 'If it used the failed monitor, it then switches to another one. Block devices work again.',
    },
    {
      from: 10,
      to: 70,
      name: 'The monitors wait again',
      text: 'Then they replace the metadata server.',
    },
    {
      from: 70,
      to: 115,
      name: 'The new server waits',
      text: "Then it evicts the failed machine's client. The shared file system works again.",
    },
  ],
};
