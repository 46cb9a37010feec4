import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';
import { execa } from 'execa';
import { CHECKOUT } from '../../runner/state.ts';

test('with --json, kfs test prints its verdict as JSON, and its text on standard error', async () => {
  const { stdout, stderr, exitCode } = await execa(join(CHECKOUT, 'kfs'), ['--json', 'test', 'unknown'], {
    reject: false,
  });
  assert.deepEqual([JSON.parse(stdout), exitCode], [{ passed: false }, 2]);
  assert.match(stderr, /no suite unknown/);
});
