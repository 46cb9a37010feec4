import assert from 'node:assert/strict';
import { test } from 'node:test';
import { oddPath } from './build-site.ts';

test('after a failed build, a character in the path that Astro misreads is named', () => {
  for (const odd of "'#?%(") assert.match(oddPath(['/book', `/a${odd}b`])!, /^the character . in \/a.b /);
  assert.equal(oddPath(['/home/anna/My books/Bücher-1.0_a']), undefined);
});
