import assert from 'node:assert/strict';
import { test } from 'node:test';
import { tempFolder } from '../../base/testing/temp-folder.ts';
import { kfsIn } from '../../cluster/testing/kfs.ts';

test('with --json, kfs test prints its verdict as JSON, and its text on standard error', t => {
  const { stdout, stderr, exitCode } = kfsIn(tempFolder(t))('--json', 'test', 'unknown');
  assert.deepEqual([JSON.parse(stdout), exitCode], [{ passed: false }, 2]);
  assert.match(stderr, /no suite unknown/);
});
