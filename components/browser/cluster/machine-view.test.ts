import assert from 'node:assert/strict';
import { test } from 'node:test';
import { assess } from '../../../cluster/observe/health/assess.ts';
import { parseKubernetes } from '../../../cluster/observe/health/kubernetes.ts';
import { parsePulse } from '../../../cluster/observe/health/pulse.ts';
import { answer } from '../../../cluster/observe/health/testing/answers.ts';
import { NOW, wellCluster } from '../../../cluster/observe/health/testing/seen.ts';
import { machineView } from './machine-view.ts';

for (const count of [1, 3]) {
  test(`of ${count}, a machine that is off or just back shows nothing from before as current`, () => {
    const seen = wellCluster(count);
    const first = () => machineView(assess(seen).machines[0]!, assess(seen));
    const tones = ({ layers, pods, tests } = first()) =>
      new Set([...layers, ...pods, ...tests].map(({ tone }) => tone));
    assert.ok(!tones().has('old'));
    seen.lab.set('n1', { power: 'off', cable: 'in' });
    assert.deepEqual(tones(), new Set(['old']));
    seen.lab.clear();
    seen.machines.get('n1')!.backAt = NOW;
    assert.deepEqual([first().words, tones()], ['checking', new Set(['lead', 'old'])]);
    assert.doesNotMatch(JSON.stringify(assess(seen).parts), /pods ready/);
  });
}

test('after a boot, a new answer of the API that repeats an old report isn’t shown as current', () => {
  const seen = wellCluster(1);
  const n1 = seen.machines.get('n1')!;
  const shown = () => {
    const health = assess(seen);
    const { layers } = machineView(health.machines[0]!, health);
    const { lines } = health.parts.find(({ id }) => id === 'kubernetes')!;
    return [...layers.slice(-2).map(({ value }) => value), ...lines].join(' | ');
  };
  const report = (bootID: string) => {
    const nodes = JSON.parse(answer('nodes.json'));
    nodes.rows[0].object.status = { nodeInfo: { bootID } };
    seen.kubernetes.value!.nodes = parseKubernetes(nodes, { ...nodes, rows: [] }).nodes.slice(0, 1);
  };
  const OLD = /^was Ready \| was \d+ of \d+ \| Waiting for a new report from n1\.$/;
  n1.backAt = NOW - 1500;
  assert.equal(assess(seen).headline, 'Checking n1…');
  assert.match(shown(), OLD);
  n1.status.askedAt = NOW - 1200;
  n1.pulse.value = parsePulse('boot second\n');
  report('first');
  assert.match(shown(), OLD);
  report('second');
  assert.match(shown(), /^Ready \| \d+ of \d+ \| 1 of 1 node ready/);
});
