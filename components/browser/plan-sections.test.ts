import assert from 'node:assert/strict';
import { test } from 'node:test';
import { planJsonSchema } from '../../cluster/plan/schema.ts';
import { fieldsOf } from '../site/plan-fields.ts';
import { sectionsOf } from './plan-sections.ts';

test('the form has every field of the plan', () => {
  const schema = planJsonSchema();
  const inForm = sectionsOf(schema).flatMap(({ paths }) => paths.map(path => path.join('.')));
  const isCovered = (path: string) =>
    inForm.some(one => `${one}.`.startsWith(`${path}.`) || path.startsWith(`${one}[]`));
  assert.deepEqual(
    fieldsOf(schema).filter(({ path }) => !/^(machines|format)/.test(path) && !isCovered(path)),
    [],
  );
  for (const path of ['backup.target', 'applications.public.domain', 'operators'])
    assert.ok(inForm.includes(path), path);
  assert.ok(!inForm.includes('applications.public'), 'a group is in one input');
});
