import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { RunResult, Selection } from '../../run/runner.ts';
import { MemoryRunner, memoryManifest, memoryStep } from '../../server/testing/memory-runner.ts';
import { makeConfigs } from './configs.ts';

test('a machine that comes back under its former name gets a new config, although nothing is left to do', async () => {
  const runner = new MemoryRunner(memoryManifest([memoryStep('trust-ssh'), memoryStep('os-config')]));
  const ran: (Selection & { mode: string })[] = [];
  runner.series = async (selection, { mode }) => {
    ran.push({ ...selection, mode });
    return selection.cells!.map(
      (cell): RunResult => ({ ...cell, run: 'run-1', outcome: 'done', reason: '', durationMs: 1 }),
    );
  };
  const left = [[{ step: 'os-config', subject: 'n4' }], []];
  runner.joining = () => () => left.shift() ?? [];
  await makeConfigs(runner, ['n4', 'n5']);
  assert.deepEqual(ran, [
    { what: [], cells: [{ step: 'os-config', subject: 'n4' }], mode: 'run' },
    { what: ['os-config'], cells: [{ step: 'os-config', subject: 'n5' }], mode: 'force' },
  ]);
});
