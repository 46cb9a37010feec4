import assert from 'node:assert/strict';
import { test } from 'node:test';
import { manifest } from '../../cluster/testing/book.ts';
import type { Runner, RunResult } from '../../runner/run/runner.ts';
import { junit } from './junit.ts';

test('among fifty machines, the report names the one that failed, with its output alone', () => {
  const transcript = (run: string) => {
    const bytes = Buffer.from(`output of ${run}`);
    return { bytes, total: bytes.length };
  };
  const results = Array.from({ length: 50 }, (_, index): RunResult => {
    const subject = `n${index + 1}`;
    const outcome = subject === 'n17' ? 'check-failed' : 'done';
    return { run: subject, step: 'base-hosts', subject, outcome, reason: outcome, durationMs: 1000 };
  });
  const report = junit({ manifest: () => manifest, transcript } as unknown as Runner, results);
  assert.match(report, /<testsuite name="one-machine\/base-services" tests="50" failures="1"/);
  assert.equal(new Set(report.match(/<testcase name="base-hosts on n\d+"/g)).size, 50);
  assert.match(report, /"base-hosts on n17".*\n *<failure .*>output of n17</);
  assert.equal(report.match(/output of/g)?.length, 1);
});
