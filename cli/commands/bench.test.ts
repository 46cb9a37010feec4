import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { test } from 'node:test';
import { lab, planText, unreachableState } from '../../cluster/testing/plan.ts';
import { NOT_MEASURED, WITH_CLUSTER, WITHOUT_CLUSTER } from '../../e2e/bench/support/commands.ts';
import { runningLab } from '../../e2e/bench/support/running-lab.ts';
import { createCli } from '../create-cli.ts';
import { entriesOf } from '../reference.ts';

const isBelow = (words: string, name: string): boolean => `${words} `.startsWith(`${name} `);

test('each command has either a benchmark or a reason, and each of these has a command', async () => {
  const all = entriesOf(await createCli()).map(({ name }) => name.replace(/^kfs ?/, ''));
  const commands = all.filter(name => name && !all.some(other => other.startsWith(`${name} `)));
  const rows = [...WITHOUT_CLUSTER.flatMap(({ rows }) => rows), ...WITH_CLUSTER].map(({ words }) => words);
  const excused = Object.values(NOT_MEASURED).flatMap(names => names.split(', '));
  const isMeasured = (name: string) => rows.some(words => isBelow(words, name));
  assert.deepEqual(
    commands.filter(name => isMeasured(name) === excused.some(one => isBelow(name, one))),
    [],
    'give each of these commands either a row or a reason in e2e/bench/support/commands.ts',
  );
  const strayRows = rows.filter(words => !commands.some(name => isBelow(words, name)));
  assert.deepEqual([strayRows, excused.filter(name => !all.includes(name))], [['--help'], []]);
});

test('only a running lab that somebody has named is measured', async t => {
  const paths = unreachableState(t);
  assert.match(String(await runningLab(undefined)), /name a lab/);
  assert.match(String(await runningLab(paths.root)), /isn't the state directory of a lab/);
  writeFileSync(paths.plan, planText(lab()));
  assert.match(String(await runningLab(paths.root)), /the lab doesn't run n1/);
});
