import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { tempFolder } from '../base/testing/temp-folder.ts';
import { ofLab, subjectsOf } from './plan.ts';
import { loadRunbookPlan } from './runbook.ts';

const file = join(tempFolder(), 'book.yaml');

function load(text: string) {
  writeFileSync(file, text);
  return loadRunbookPlan(file);
}

test('a host may be only a name, and values stay as they are written', () => {
  const plan = load('hosts: [a, { name: b, roles: [db], variables: { KFS_MODE: 0644 } }]');
  assert.deepEqual([subjectsOf(plan, 'all'), subjectsOf(plan, 'db')], [['a', 'b'], ['b']]);
  assert.deepEqual(
    plan.machines.map(({ variables }) => variables),
    [{}, { KFS_MODE: '0644' }],
  );
});

test("a runbook without hosts isn't a lab, in which drills would run unasked", () => {
  assert.equal(ofLab(load('hosts: []')), false);
});

test('a mistake names its key, and what to write', () => {
  for (const [text, next] of [
    ['hosts:', /`hosts: \[\]`/],
    ['hosts: [a, a]', /only once/],
    ['hosts: [root@a]', /~\/\.ssh\/config/],
    ['hosts: [-oProxyCommand]', /a name that ssh knows/],
    ['hosts: [{ name: a, roles: [all] }]', /other than workstation, all/],
    ['hosts: [a]\nvariables: { PORT: 1 }', /begins with KFS_/],
    ['hosts: [a]\nvariables: { KFS_MACHINE: b }', /the runner sets this one/],
  ] as const)
    assert.throws(() => load(text), { message: /hosts|variables/, next }, text);
});
