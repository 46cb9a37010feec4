import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { test } from 'node:test';
import { z } from 'zod';
import { isMet } from '../../runner/book/conditions.ts';
import { link, patient } from '../observe/health/alert-kind.ts';
import { type Feature, multicastName, variable } from '../plan/feature.ts';
import { ONE } from '../plan/testing/plans.ts';
import { FEATURES } from './all.ts';

const registered = [...FEATURES];
const urlIn = (plan: object) => (plan as { wiki?: string }).wiki;
const wiki: Feature = {
  field: 'wiki',
  schema: z.url().optional(),
  advice: { cluster: 'a cluster with a wiki', next: 'add `wiki` to the plan', lines: 'wiki: https://wiki\n' },
  rules: [
    draft => (urlIn(draft)?.startsWith('http:') ? [{ path: ['wiki'], what: 'no TLS', next: 'add it' }] : []),
  ],
  warnings: [plan => multicastName(urlIn(plan), 'wiki')],
  variables: [variable('KFS_WIKI', 'its URL', plan => urlIn(plan) ?? '')],
  namespaces: [{ names: /^wiki$/, owner: 'the cluster', permits: [] }],
  alerts: { wiki: patient('The wiki is down.', 'kfs health', link('A wiki', 'living-with-it/wiki')) },
};
// The tables are made from the list when their modules load, so the tests import those later.
FEATURES.push(wiki);

test('every module here is registered', async () => {
  const files = readdirSync(import.meta.dirname).filter(file => !/^all\.|\.test\.ts$/.test(file));
  const exported = await Promise.all(files.map(async file => Object.values(await import(`./${file}`))));
  assert.deepEqual(
    files.filter((_, at) => !registered.some(one => exported[at]!.includes(one))),
    [],
  );
});

test('a new optional chapter needs only its module, and a line in the list', async () => {
  const { parsePlan } = await import('../plan/load.ts');
  const { planWarnings } = await import('../plan/warnings.ts');
  const { fieldSchema } = await import('../plan/schema.ts');
  const { CLUSTER_VARIABLES } = await import('../plan/variables.ts');
  const { reservedBy } = await import('../plan/namespaces.ts');
  const { cureOfTest } = await import('../observe/health/cures.ts');
  const { CLUSTER_RULES } = await import('../plan/for-runner.ts');
  const text = `${ONE}wiki: https://nas.local`;
  const plan = parsePlan(text, 'plan').plan ?? assert.fail('the plan is refused');
  assert.equal(fieldSchema(['wiki'])?.format, 'uri');
  assert.equal(parsePlan(text.replace('https', 'http'), 'plan').issues[0]?.what, 'no TLS');
  assert.match(planWarnings(plan, text, 'plan')[0]!.what, /resolve nas\.local/);
  assert.equal(CLUSTER_VARIABLES.find(({ name }) => name === 'KFS_WIKI')?.value(plan), 'https://nas.local');
  assert.deepEqual([isMet('wiki', plan), isMet('wiki', parsePlan(ONE, 'plan').plan!)], [true, false]);
  assert.equal(CLUSTER_RULES.fields.wiki, wiki.advice);
  assert.equal(reservedBy('wiki', 'gitops'), 'the cluster');
  assert.equal(cureOfTest('wiki', 'n1').cure?.title, 'A wiki');
});
