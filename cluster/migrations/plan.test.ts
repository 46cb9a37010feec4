import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { proposePlan } from '../../lab/spec.ts';
import { rehearsalPlan } from '../in-lab/rehearsal.ts';
import { planWith } from '../operate/upgrade/way-back.ts';
import { composePlan } from '../plan/compose.ts';
import { editPlan, migratedText } from '../plan/edit.ts';
import { parsePlan } from '../plan/load.ts';
import type { WrittenPlan } from '../plan/schema.ts';
import { ONE } from '../plan/testing/plans.ts';
import { VERSIONS } from '../plan/versions.ts';
import { plainData } from '../plan/yaml-text.ts';
import { migratePlan, PLAN_FORMAT } from './plan.ts';
import { frozen } from './testing/releases.ts';

const FIRST = readFileSync(frozen('first-edition', 'cluster.yaml'), 'utf8');
const LIST = plainData(FIRST).versions as Record<string, string>;
const FIVE = ['cni', 'coredns', 'registry', 'crane', 'kube_network_policies'];

const parsed = (text: string) => parsePlan(text, 'cluster.yaml');
/** Unlike the completed plan, this tells a pin from a default while both have the same number. */
const pinsOf = (text: string) => (migratePlan(plainData(text)).data as { versions?: object }).versions ?? {};
const naming = (names: string[]) => Object.fromEntries(names.map(name => [name, LIST[name]]));

test('a pin holds, although the first edition wrote the same number into every plan', () => {
  for (const name of FIVE)
    assert.deepEqual(pinsOf(`${ONE}versions: ${JSON.stringify(naming([name]))}`), naming([name]));
  assert.deepEqual(pinsOf(`format: 2\n${FIRST}`), LIST);
  assert.equal(parsed(`format: 2\n${FIRST}`).plan?.versions.kubernetes, '1.37.2');
});

test("the first edition's list pins nothing, except what the reader has changed in it", () => {
  assert.deepEqual(pinsOf(FIRST), {});
  assert.deepEqual([LIST.kubernetes, parsed(FIRST).plan?.versions], ['1.37.2', { ...VERSIONS }]);
  assert.deepEqual(pinsOf(`${ONE}versions: ${JSON.stringify(naming(FIVE))}`), {});
  assert.deepEqual(pinsOf(FIRST.replace('etcd: 3.7.3', 'etcd: 3.7.2')), { etcd: '3.7.2' });
  assert.equal(parsed(`${ONE}versions: { etcd: 3.7.3 }`).plan?.versions.etcd, VERSIONS.etcd);
});

test('for any part of that list, the migrated text means the same, and is migrated no further', () => {
  const names = Object.keys(LIST);
  for (let bits = 0; bits < 2 ** names.length; bits += 101) {
    const left = names.filter((_name, at) => !(bits & (1 << at)));
    const block = FIRST.replace(new RegExp(`^  (${left.join('|')}): [\\d.]+\\n`, 'gm'), '');
    const flow = `${ONE}versions: ${JSON.stringify(naming(left))} # mine\n`.replaceAll('\n', '\r\n');
    for (const text of bits === 0 ? [flow] : [block, flow]) {
      const migrated = migratedText(text);
      assert.ok(parsed(text).plan, text);
      assert.deepEqual(parsed(migrated), parsed(text), migrated);
      assert.deepEqual(plainData(migrated).versions ?? {}, pinsOf(text));
      assert.equal(migratedText(migrated), migrated);
    }
  }
});

test("an edit changes the plan's format only if it would mean something else otherwise", () => {
  const edited = editPlan(ONE, [{ path: ['name'], value: 'attic' }], 'cluster.yaml');
  assert.equal(edited.text, ONE.replace('name: home', 'name: attic'));
  const { text } = planWith(FIRST, { kubernetes: '1.37.2' }, 'cluster.yaml');
  assert.deepEqual(pinsOf(text), { kubernetes: '1.37.2' });
});

test("every new plan has today's format", () => {
  const written = [
    composePlan(plainData(ONE) as WrittenPlan),
    proposePlan(1, 'uml', 'ssh_config'),
    rehearsalPlan(parsed(ONE).plan!, 'ssh_config', false),
  ];
  for (const text of written) assert.equal(plainData(text).format, PLAN_FORMAT);
});

test('a newer plan gets one message, which is about its format', () => {
  const { issues } = parsed(`colour: blue\nformat: ${PLAN_FORMAT + 1}\n${ONE}`);
  assert.equal(issues.length, 1);
  assert.match(
    `${issues[0]!.place.line} ${issues[0]!.what} ${issues[0]!.next}`,
    /^2 a newer version .*\(git pull\)/,
  );
});

test('a value that is no format, or no list of versions, is reported in its line', () => {
  for (const line of ['format: 0', 'format: two', 'format: 1.5', 'format: []', 'versions: 7'])
    assert.deepEqual(
      parsed(`${line}\n${ONE}`).issues.map(({ place }) => place.line),
      [1],
      line,
    );
});
