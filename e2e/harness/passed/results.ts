/** For Node's test runner: each failure, what each file counted, and then all of them, a line of JSON each. */
import type { TestEvent } from 'node:test/reporters';
import { failuresIn } from '../failures.ts';
import type { Counts } from '../suite.ts';

type Summary = Extract<TestEvent, { type: 'test:summary' }>['data'] & {
  /** Skipped tests that belong to another suite. */
  elsewhere?: number;
};

/** The reason of a test that is skipped names the command that runs it. */
const ELSEWHERE = /kfs test/;

export default async function* summaries(events: AsyncIterable<TestEvent>): AsyncGenerator<string> {
  const elsewhere = new Map<string | undefined, number>();
  for await (const event of events) {
    for (const failure of failuresIn(event)) yield `${JSON.stringify(failure)}\n`;
    const { type, data } = event;
    if (type === 'test:pass' && ELSEWHERE.test(String(data.skip)))
      elsewhere.set(data.file, (elsewhere.get(data.file) ?? 0) + 1);
    if (type === 'test:summary')
      yield `${JSON.stringify({ ...data, elsewhere: elsewhere.get(data.file) })}\n`;
  }
}

export interface Results {
  counts: Counts;
  failures: string[];
  /**
   * Files all of whose tests have passed. None was skipped, unless it belongs to another suite: what made it skip may be
   * gone the next time.
   */
  passed: string[];
}

/** A run that failed without a failed test counts as one, and then no file is known to have passed. */
export function resultsOf(report: string, status: number): Results {
  const lines = report
    .split('\n')
    .filter(Boolean)
    .map(line => JSON.parse(line) as Summary | string);
  const all = lines.filter(line => typeof line !== 'string');
  const files = all.filter(({ file }) => file !== undefined);
  const total = all.find(({ file }) => file === undefined);
  const { passed = 0, skipped = 0 } = total?.counts ?? {};
  const failed = total ? failedOf(total) : 0;
  const attributed = files.reduce((sum, one) => sum + failedOf(one), 0);
  const known = total !== undefined && failed === attributed && (status === 0 || failed > 0);
  return {
    counts: { passed, failed: status !== 0 && failed === 0 ? 1 : failed, skipped },
    failures: lines.filter(line => typeof line === 'string'),
    passed: known
      ? files
          .filter(({ success, counts, elsewhere = 0 }) => success && counts.skipped === elsewhere)
          .map(({ file }) => file!)
      : [],
  };
}

const failedOf = ({ counts: { tests, passed, skipped, todo } }: Summary): number =>
  tests - passed - skipped - todo;
