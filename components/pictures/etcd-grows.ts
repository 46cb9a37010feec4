import { sequence } from './sequence.ts';

/** How etcd gets from one member to three, and when the new ones begin to vote. */
export const etcdGrows = sequence({
  title: 'Two machines join etcd, first without a vote',
  parts: ['second machine', 'first machine', 'third machine'],
  steps: [
    {
      from: 'second machine',
      to: 'first machine',
      label: 'add',
      text: 'The second machine joins as a learner. The first member still has the only vote.',
    },
    {
      from: 'first machine',
      to: 'second machine',
      label: 'data',
      text: 'The learner copies the database. If it fails now, writes continue.',
    },
    {
      from: 'third machine',
      to: 'first machine',
      label: 'add',
      text: 'Then the third machine joins in the same way.',
    },
    { from: 'first machine', to: 'third machine', label: 'data', text: 'It copies the database, too.' },
    {
      from: 'third machine',
      to: 'first machine',
      label: 'promote',
      text: 'The step on the last machine promotes both learners. From now on, a write needs two of three votes.',
    },
  ],
});
