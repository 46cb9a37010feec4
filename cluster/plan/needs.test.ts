import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { test } from 'node:test';
import { tempFolder } from '../../base/testing/temp-folder.ts';
import { labPaths } from '../../lab/paths.ts';
import { DEFAULTS, proposePlan, readPlan } from '../../lab/spec.ts';
import { openJournal } from '../../runner/journal/journal.ts';
import { statePaths } from '../../runner/state.ts';
import { parsePlan } from './load.ts';
import { needsOf, shortagesOf } from './needs.ts';

const ALL = `applications: { door: 10.77.0.200, addresses: 10.77.0.201-10.77.0.219 }
operators: [cloudnative-pg]
backup: { target: "sftp:me@nas:/backups" }
metrics: { gibibytes: 5 }
`;
const text = (count: number, fields = '') => proposePlan(count, 'uml', 'ssh_config') + fields;
const plan = (count: number, fields = '') => parsePlan(text(count, fields), 'cluster.yaml').plan!;

test('each chapter adds its need, and further machines share it', () => {
  const [bare, one, three, six] = [plan(1), plan(1, ALL), plan(3, ALL), plan(6, ALL)].map(needsOf);
  assert.ok(bare!.memory < three!.memory && three!.memory < one!.memory);
  assert.ok(one!.disk - bare!.disk > 10 * 1024);
  assert.deepEqual([three!.disk, six!.disk], [one!.disk, Math.ceil(one!.disk / 2)]);
});

test('only a machine that the journal or the lab knows to have less gets a warning', async t => {
  const paths = statePaths(tempFolder(t));
  const warned = (fields: string) =>
    shortagesOf(plan(1, fields), paths).map(({ what }) => what.split(',')[0]);
  assert.deepEqual(warned(ALL), []);
  const journal = openJournal(paths);
  journal.append({
    type: 'machine.seen',
    at: 1,
    machine: 'n1',
    identity: 'id',
    bootId: 'boot',
    memory: 2048,
  });
  journal.close();
  assert.deepEqual([warned(''), warned(ALL)], [[], ['n1 has 2 GiB of memory']]);
  writeFileSync(paths.plan, text(1));
  mkdirSync(paths.lab);
  const spec = { plan: await readPlan(paths.plan), settings: { ...DEFAULTS, memory: 4096 } };
  writeFileSync(labPaths(paths.lab).spec, JSON.stringify(spec));
  assert.deepEqual([warned(''), warned(ALL)], [[], ['n1 has 10 GiB for Ceph']]);
});
