import assert from 'node:assert/strict';
import { test } from 'node:test';
import { longestPause, lostCommits, parseCommits, pausesOf } from './acknowledged.ts';

const START = 1_800_000_000;
const id = (digit: number) => String(digit).repeat(36);
const line = (digit: number, second: number) => `${id(digit)}|${START + second}.000000`;
const commits = parseCommits([line(3, 40), line(1, 0), line(4, 41).slice(0, 45), line(2, 1)].join('\n'));

test('a missing commit is lost, unless it was made while the restored backup was taken', () => {
  const lost = (from: number) => lostCommits(commits, [id(1)], { from: START + from, to: START + 50 });
  assert.deepEqual(lostCommits(commits, [id(1), id(2), id(3)]), []);
  assert.deepEqual(lostCommits(commits, [id(1)]), commits.slice(1));
  assert.deepEqual(lost(30), [commits[1]]);
  assert.deepEqual(pausesOf(commits), ['08:00:01 39 s']);
  assert.equal(longestPause(commits), 39);
});
