import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Plan } from '../../plan/plan.ts';
import { assess } from './assess.ts';
import { parseClaims } from './kubernetes.ts';
import { wellCluster } from './testing/seen.ts';

function healthWith(claims: object[], fields: Partial<Plan> = {}, built: string[] = []) {
  const seen = wellCluster();
  const rows = claims.map(metadata => ({ cells: [], object: { metadata } }));
  seen.kubernetes.value!.claims = parseClaims({ columnDefinitions: [], rows });
  seen.workstation.built = new Set(built);
  return assess({ ...seen, plan: { ...seen.plan, ...fields } });
}

const photos = { namespace: 'family', name: 'photos' };
const backup = { target: 'rest:https://attic.example.org/home', hour: 3 };

test("a reader's PVC makes the cluster unhealthy until backups run, or the plan says none", () => {
  const { verdict, faults } = healthWith([photos]);
  assert.equal(verdict, 'unwell');
  assert.match(faults[0]!.text, /no backup: family\/photos/);
  assert.match(faults[0]!.next, /backup: none/);
  assert.equal(healthWith([photos], { backup }).verdict, 'unwell');
  assert.equal(healthWith([photos], { backup }, ['backup-timer']).verdict, 'well');
  assert.equal(healthWith([photos], { declined: ['backup'] }).verdict, 'well');
});

test("the book's examples need no backup, and neither does a PVC that the reader has excluded", () => {
  const excluded = { ...photos, labels: { 'kfs/backup': 'no' } };
  assert.equal(healthWith([{ namespace: 'book', name: 'desk' }, excluded]).verdict, 'well');
});
