/** Which drills of the real book a selection contains. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { assertNone } from '../../base/testing/assert-none.ts';
import type { Selection } from '../../runner/run/runner.ts';
import { leftOut } from '../../runner/run/series/selection.ts';
import { preview } from '../../runner/run/series/series.ts';
import { manifest } from '../testing/book.ts';
import { ALL, testPlan } from '../testing/plan.ts';
import { Simulation } from '../testing/simulation.ts';

const PLAN = testPlan(ALL, ALL, ALL);
const PAGE = 'many-machines/scale-out-drills';
const real = new Simulation(manifest, PLAN);
const lab = real.under({ ...PLAN, machines: PLAN.machines.map(machine => ({ ...machine, power: 'lab' })) });
const runs = ({ core }: Simulation, selection: Selection, id: string) =>
  preview(core, selection).some(({ step }) => step === id);
const told = ({ core }: Simulation, selection: Selection) => leftOut(core.book, core.cells(), selection);

test('on real machines, the book, a part, and a chapter leave drills out and say so, and in the lab they run', () => {
  for (const what of [[], ['many-machines'], ['many-machines/scale-out']]) {
    for (const id of ['drill-cut', 'drill-hung', 'drill-full', 'drill-clock', 'drill-freeze'])
      assert.deepEqual([runs(real, { what }, id), runs(lab, { what }, id)], [false, true], id);
    assert.match(told(real, { what }), /Drills are left out.*scale-out-drills.*--drills/);
    assert.equal(told(lab, { what }), '');
  }
});

test("a drill runs by its name, by its page's, or with --drills", () => {
  for (const selection of [{ what: ['drill-hung'] }, { what: [PAGE] }, { what: [], drills: true }])
    assert.ok(runs(real, selection, 'drill-hung'));
});

test("no drill for real machines is on a chapter's first page, whose name means the whole chapter", () => {
  assertNone(
    manifest.steps,
    ({ drill, asked, labOnly, page, chapter }) => drill && !asked && !labOnly && page === chapter,
  );
});

test("a drill that a real machine can't do is skipped", () => {
  assert.ok(!runs(real, { what: [PAGE] }, 'drill-freeze'));
  assert.match(told(real, { what: [PAGE] }), /^Skipped.*drill-freeze/);
  assert.equal(real.core.cells().cell({ step: 'drill-freeze', subject: 'n1' })?.status, 'skipped');
});
