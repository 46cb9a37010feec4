import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import type { Recording } from '../../../cluster/services/messages.ts';
import { captionsOf } from './captions.ts';

const recorded: Recording = JSON.parse(
  readFileSync(new URL('../../../public/recordings/cluster.json', import.meta.url), 'utf8'),
);

test('the book’s recording has every phase of a failover, in order', () => {
  const captions = captionsOf(recorded);
  assert.deepEqual(
    captions.map(({ title }) => title),
    ['Before', 'Power cut', 'NotReady', 'Power is back', 'Recovered'],
  );
  const seconds = captions.map(({ second }) => second);
  assert.deepEqual(
    seconds,
    [...new Set(seconds)].toSorted((a, b) => a - b),
  );
});

test('names, counts, and times follow the recording', () => {
  const machine = (name: string, power: string, ready: boolean, statuses: string[], more = {}) => ({
    name,
    lab: { power },
    node: { ready, pods: statuses.map((status, index) => ({ name: `p${index}`, status })) },
    ...more,
  });
  const running = ['Running', 'Running', 'Running'];
  const recording = {
    first: {
      at: 0,
      machines: [machine('a', 'on', true, []), machine('b', 'on', true, running, { hasApiAddress: true })],
    },
    frames: [
      { at: 5000, machines: ['a', machine('b', 'off', true, running)] },
      { at: 8000, machines: [machine('a', 'on', true, [], { hasApiAddress: true }), 'b'] },
      { at: 60_000, machines: ['a', machine('b', 'off', false, running)] },
      { at: 70_000, machines: ['a', machine('b', 'off', false, ['Terminating', 'Running'])] },
    ],
    changes: [],
  } as unknown as Recording;
  const [, cut, notReady, ...rest] = captionsOf(recording);
  assert.match(cut!.text, /^b is off\. a holds the API’s virtual IP after 3\ss\. Kubernetes/);
  assert.match(notReady!.text, /^After 55\ss, b is NotReady\. Of its 3 pods, 2 can .* The other 1 stay/);
  assert.deepEqual(rest, []);
  assert.deepEqual(captionsOf({ ...recording, frames: [] }), []);
});
