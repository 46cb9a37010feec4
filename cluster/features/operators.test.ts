import assert from 'node:assert/strict';
import { test } from 'node:test';
import { isMet } from '../../runner/book/conditions.ts';
import { parsePlan } from '../plan/load.ts';
import { ONE } from '../plan/testing/plans.ts';

const APPLICATIONS = 'applications: { door: 192.0.2.200, addresses: 192.0.2.201-192.0.2.219 }';
const read = (...lines: string[]) => parsePlan(`${ONE}${lines.join('\n')}\n`, 'cluster.yaml');

test('only a plan that names the operator gets its chapter', () => {
  const isOn = (line: string) => isMet('operators', read(APPLICATIONS, line).plan!);
  assert.deepEqual(['operators: [cloudnative-pg]', 'operators: []', ''].map(isOn), [true, false, false]);
});

test('an unknown operator, and one without applications, are refused', () => {
  assert.match(JSON.stringify(read(APPLICATIONS, 'operators: [cnpg]').issues), /cloudnative-pg/);
  assert.match(read('operators: [cloudnative-pg]').issues[0]!.what, /needs the chapter/);
});
