import assert from 'node:assert/strict';
import { test } from 'node:test';
import { describe, judge } from './ginkgo.ts';

const spec = (State: string, Message?: string, LeafNodeType = 'It') => ({
  LeafNodeType,
  LeafNodeText: 'works',
  ContainerHierarchyTexts: ['a volume'],
  State,
  ...(Message && { Failure: { Message } }),
});
const report = (...SpecReports: unknown[]) => JSON.stringify([{ SpecReports }]);

test('skips are counted by their reason, and tests outside the selection are not', () => {
  const first = report(
    spec('passed'),
    spec('skipped'),
    spec('skipped', 'no xfs'),
    spec('passed', '', 'BeforeSuite'),
  );
  const verdict = judge([first, report(spec('skipped', 'no xfs'), spec('timedout', 'too slow\nat line 3'))]);
  assert.equal(describe(verdict), '1 passed, 1 failed, 2 skipped:\n    2  no xfs\n');
  assert.deepEqual(verdict.outcome.failures, ['a volume works: too slow']);
});

test('a report in which everything was skipped has failed', () => {
  assert.deepEqual(judge([report(spec('skipped', 'no block'))]).outcome.failures, ['no test has run']);
});
