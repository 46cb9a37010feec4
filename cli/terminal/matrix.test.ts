import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { stripVTControlCharacters } from 'node:util';
import { tempFolder } from '../../base/testing/temp-folder.ts';
import { editPlan } from '../../cluster/plan/edit.ts';
import { CLUSTER_RULES } from '../../cluster/plan/for-runner.ts';
import { nextMachines } from '../../cluster/plan/next-machines.ts';
import { THREE } from '../../cluster/plan/testing/plans.ts';
import { writeFleet } from '../../cluster/testing/fleet.ts';
import { compileBook } from '../../runner/book/compile.ts';
import type { CellStatus } from '../../runner/events.ts';
import { readCells } from '../../runner/run/cells/read-cells.ts';
import { CHECKOUT, statePaths } from '../../runner/state.ts';
import { matrixText } from './matrix.ts';

const state = tempFolder();

async function fleet(machines: number, stateOf: (step: string, subject: string) => CellStatus) {
  const paths = statePaths(join(state, String(machines)));
  mkdirSync(paths.root, { recursive: true });
  const { plan: three } = editPlan(THREE, [], paths.plan);
  const given = Array.from({ length: machines - 3 }, (_, index) => ({
    mac: `52:54:00:00:01:${String(index + 10)}`,
  }));
  const more = nextMachines(three!, given).map(machine => ({ addMachine: { ...machine } }));
  const { plan, text } = editPlan(THREE, more, paths.plan);
  writeFileSync(paths.plan, text);
  const manifest = await compileBook(CHECKOUT);
  writeFleet({ manifest, plan: plan!, paths }, stateOf);
  return { manifest, cells: readCells({ rules: CLUSTER_RULES, manifest, plan: plan!, paths }) };
}

const lines = (text: string) => stripVTControlCharacters(text).split('\n');

test('three machines have a column each', async () => {
  const { manifest, cells } = await fleet(3, (step, subject) =>
    step === 'base-hosts' && subject === 'n2' ? 'failed' : 'done',
  );
  const shown = lines(matrixText(manifest, cells, 80));
  assert.ok(shown.some(line => /^ +workstation +n1 +n2 +n3$/.test(line)));
  assert.ok(shown.some(line => /^ +base-hosts +✔ +✘ +✔$/.test(line)));
});

test('fifty machines fit on a terminal, and the ones that differ are named', async () => {
  const { manifest, cells } = await fleet(50, (step, subject) => {
    if (step === 'base-hosts' && subject === 'n17') return 'failed';
    return step === 'base-hosts' && !['n40', 'n41'].includes(subject) ? 'done' : 'todo';
  });
  const shown = lines(matrixText(manifest, cells, 80));
  assert.ok(
    shown.includes(
      `  ${'base-hosts'.padEnd(shown.find(line => /base-hosts/.test(line))!.indexOf('✔') - 2)}✔ 47   · n40 n41   ✘ n17`,
    ),
  );
  const steps = shown.filter(line => /^ {2}\S/.test(line));
  assert.ok(steps.length > 200);
  assert.deepEqual(
    steps.filter(line => line.length > 80),
    [],
  );
});
