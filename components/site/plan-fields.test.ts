import assert from 'node:assert/strict';
import { test } from 'node:test';
import { planJsonSchema } from '../../cluster/plan/schema.ts';
import { fieldsOf } from './plan-fields.ts';

test('every field of the plan is explained, with its choices, its default, and whether it is required', () => {
  const fields = new Map(fieldsOf(planJsonSchema()).map(({ path, text }) => [path, text]));
  assert.match(fields.get('network.subnet') ?? '', /router serves.*Required\.$/);
  assert.match(fields.get('machines[].power') ?? '', /Values: `manual`, `lab`\. Default: `manual`\.$/);
  assert.deepEqual(
    [...fields].filter(([, text]) => text === ''),
    [],
  );
});
