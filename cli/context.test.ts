import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Command } from 'commander';
import { DEFAULT_STATE } from '../runner/state.ts';
import { globals } from './context.ts';

test('the state directory is the usual one unless a variable names another; an empty one names none', t => {
  const before = process.env.KFS_STATE;
  t.after(() => {
    if (before === undefined) delete process.env.KFS_STATE;
    else process.env.KFS_STATE = before;
  });
  const stateWith = (value: string) => {
    process.env.KFS_STATE = value;
    return globals(new Command()).paths.root;
  };
  assert.equal(stateWith(''), DEFAULT_STATE);
  assert.equal(stateWith('/srv/cluster'), '/srv/cluster');
});
