import { sequence } from './sequence.ts';

/** How a client of Ceph finds the place of an object, and what a write passes through. */
export const cephWrite = sequence({
  title: 'A client writes an object to Ceph',
  caption:
    "The object `greeting`, which you'll store two pages from here. With one machine, there is no other OSD yet.",
  parts: ['monitor', 'client', 'OSD', 'other OSDs'],
  values: {
    group: { step: 'ceph-object', find: /\((\d+\.\w+)\)/, value: '$1', otherwise: 'the group' },
    osd: { step: 'ceph-object', find: /acting \(\[[\d,]+\], p(\d+)\)/, value: 'number $1', otherwise: 'one' },
  },
  steps: [
    {
      from: 'monitor',
      to: 'client',
      label: 'map',
      text: 'The client gets the cluster map, which lists all OSDs, and again when the map changes.',
    },
    {
      at: 'client',
      label: 'name → {group}',
      text: "A hash of the object's name determines its placement group.",
    },
    {
      at: 'client',
      label: '{group} → OSD',
      text: "CRUSH takes the group's number and the map and returns the OSDs that store this group, here {osd}. The first of them is the primary.",
    },
    { from: 'client', to: 'OSD', label: 'object', text: 'The client connects directly to that OSD.' },
    {
      from: 'OSD',
      to: 'other OSDs',
      label: 'copies',
      text: 'The OSD computes where the replicas belong and sends the object there.',
    },
    {
      from: 'OSD',
      to: 'client',
      label: 'done',
      text: 'It acknowledges the write when every replica is on disk.',
    },
  ],
});
