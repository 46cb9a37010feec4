import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';
import { stripVTControlCharacters } from 'node:util';
import { assertNone } from '../../base/testing/assert-none.ts';
import { tempFolder } from '../../base/testing/temp-folder.ts';
import { CLUSTER_RULES } from '../../cluster/plan/for-runner.ts';
import { manifest } from '../../cluster/testing/book.ts';
import { writeFleet } from '../../cluster/testing/fleet.ts';
import { ALL, testPlan, WORKER } from '../../cluster/testing/plan.ts';
import type { CellStatus } from '../../runner/events.ts';
import { readCells } from '../../runner/run/cells/read-cells.ts';
import { statePaths } from '../../runner/state.ts';
import { matrixText } from './matrix.ts';

const state = tempFolder();

/** The lines of the matrix for so many machines. */
function matrixOf(count: number, stateOf: (step: string, subject: string) => CellStatus): string[] {
  const plan = testPlan(...Array.from({ length: count }, (_, at) => (at < 3 ? ALL : WORKER)));
  const at = { manifest, plan, paths: statePaths(join(state, String(count))) };
  writeFleet(at, stateOf);
  const text = matrixText(manifest, readCells({ rules: CLUSTER_RULES, ...at }), 80);
  return stripVTControlCharacters(text).split('\n');
}

test('three machines have a column each', () => {
  const shown = matrixOf(3, (step, subject) =>
    step === 'base-hosts' && subject === 'n2' ? 'failed' : 'done',
  );
  assert.ok(shown.some(line => /^ +workstation +n1 +n2 +n3$/.test(line)));
  assert.ok(shown.some(line => /^ +base-hosts +✔ +✘ +✔$/.test(line)));
});

test('fifty machines fit on a terminal, and the ones that differ are named', () => {
  const shown = matrixOf(50, (step, subject) => {
    if (step === 'base-hosts' && subject === 'n17') return 'failed';
    return step === 'base-hosts' && !['n40', 'n41'].includes(subject) ? 'done' : 'todo';
  });
  assert.ok(shown.some(line => /^ {2}base-hosts +✔ 47 {3}· n40 n41 {3}✘ n17$/.test(line)));
  const steps = shown.filter(line => /^ {2}\S/.test(line));
  assert.ok(steps.length > 200);
  assertNone(steps, line => line.length > 80);
});
