import assert from 'node:assert/strict';
import { test } from 'node:test';
import { outcomeOf } from './run-suite.ts';
import { countCommands, NOTHING, runCommand, type Suite } from './suite.ts';

const context = { output: '', signal: new AbortController().signal };
const runs = (script: string): Pick<Suite, 'run'> => ({
  run: context => countCommands([['bash', ['-c', script]]], context),
});
const GOOD: Suite = { name: 'a', about: '', scope: 'quick', ...runs('true') };
const HOUR = 3_600_000;

const hangs: Suite['run'] = ({ signal }) =>
  runCommand('sleep', ['600'], signal).then(() => ({ ...NOTHING, passed: 1 }));

const cases: [string, Partial<Suite>, number, RegExp][] = [
  ['has no time left', {}, 0, /didn't run: .*--within/],
  ["doesn't end", { run: hangs }, 10, /didn't end within/],
  ['throws', { run: () => Promise.reject(new Error('no disk')) }, HOUR, /no disk/],
  ['runs nothing', { run: async () => NOTHING }, HOUR, /ran no test/],
  ['has a command that fails', runs('exit 3'), HOUR, /bash.*status 3/],
  ['has a command that is killed', runs('kill -KILL $$'), HOUR, /status 137/],
];
for (const [what, change, withinMs, cause] of cases)
  test(`a suite that ${what} has failed, and the cause is named`, async () => {
    const { failed, failures } = await outcomeOf({ ...GOOD, ...change }, context, withinMs);
    assert.equal(failed, 1);
    assert.match(String(failures), cause);
  });

test('a suite whose tests pass has no failure', async () => {
  assert.deepEqual(await outcomeOf(GOOD, context, HOUR), { ...NOTHING, passed: 1, failures: [] });
});
