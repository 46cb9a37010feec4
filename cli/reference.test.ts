import assert from 'node:assert/strict';
import { test } from 'node:test';
import { CHECKOUT } from '../runner/state.ts';
import { createCli } from './create-cli.ts';
import { entriesOf } from './reference.ts';

const entries = entriesOf(await createCli());
const entry = (name: string) => entries.find(each => each.name === name);

test('the reference has commands at every depth, with their options and the rest of their help', () => {
  assert.match(entry('kfs')?.notes ?? '', /^Exit codes:/);
  assert.equal(entry('kfs plan remove')?.usage, 'kfs plan remove [options] <machine...>');
  assert.deepEqual(
    entry('kfs plan remove')?.parameters.map(({ term }) => term),
    ['machine', '--plan-only'],
  );
  assert.equal(entry('kfs help'), undefined);
});

test('the reference names no directory of this computer', () => {
  assert.ok(!JSON.stringify(entries).includes(`${CHECKOUT}/`));
  assert.match(entry('kfs')?.parameters[0]?.text ?? '', /default: \.kfs\)/);
});
