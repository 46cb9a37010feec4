import assert from 'node:assert/strict';
import { test } from 'node:test';
import { assess } from '../../../cluster/observe/health/assess.ts';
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
