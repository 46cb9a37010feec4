import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';
import { setVariable } from '../../base/testing/environment.ts';
import type { RunStarted } from '../../runner/events.ts';
import { CHECKOUT, DEFAULT_STATE, statePaths } from '../../runner/state.ts';
import { leftRunning } from './left-running.ts';

const long = { step: 'long', subject: 'workstation' } as RunStarted;
const usual = { book: CHECKOUT, paths: statePaths(DEFAULT_STATE) };

/** The two commands that are printed, without what is said of them. */
const commands = (context: typeof usual): string[] =>
  [...leftRunning([long], context).matchAll(/^ {2}(kfs .*?) {3,}to /gm)].map(([, command]) => command!);

test('the commands that are printed are for the same state, plan, and book, in any terminal', t => {
  setVariable(t, 'KFS_STATE', '');
  assert.deepEqual(commands(usual), ['kfs run long', 'kfs stop long']);

  const paths = { ...statePaths("/home/ada/Ada's cluster"), plan: '/tmp/other.yaml' };
  const options = "--state '/home/ada/Ada'\\''s cluster' --plan /tmp/other.yaml --book /srv/book";
  assert.deepEqual(commands({ book: '/srv/book', paths }), [
    `kfs ${options} run long`,
    `kfs ${options} stop long`,
  ]);

  process.env.KFS_STATE = join(DEFAULT_STATE, 'other');
  assert.equal(commands(usual)[0], `kfs --state ${DEFAULT_STATE} run long`);
});
