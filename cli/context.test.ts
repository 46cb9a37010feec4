import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Command } from 'commander';
import { setVariable } from '../base/testing/environment.ts';
import { DEFAULT_STATE } from '../runner/state.ts';
import { globals } from './context.ts';

test('the state directory is the usual one unless a variable names another; an empty one names none', t => {
  setVariable(t, 'KFS_STATE', '');
  const stateWith = (value: string) => {
    process.env.KFS_STATE = value;
    return globals(new Command()).paths.root;
  };
  assert.equal(stateWith(''), DEFAULT_STATE);
  assert.equal(stateWith('/srv/cluster'), '/srv/cluster');
});
