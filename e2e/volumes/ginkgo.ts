/** Counts the JSON reports of Ginkgo, with which Kubernetes' tests are written. */
import { z } from 'zod';
import { NOTHING, type Outcome, withFailures } from '../harness/suite.ts';

const spec = z.object({
  LeafNodeType: z.string(),
  LeafNodeText: z.string(),
  ContainerHierarchyTexts: z.array(z.string()).nullable(),
  State: z.string(),
  Failure: z.object({ Message: z.string() }).optional(),
});
const report = z.array(z.object({ SpecReports: z.array(spec) }));

export interface Verdict {
  outcome: Outcome;
  /** Each reason with which tests have skipped themselves, and how many. */
  skips: Map<string, number>;
}

/** A test that a report's selection has left out has no reason, and isn't counted. */
export function judge(reports: string[]): Verdict {
  const specs = reports.flatMap(text => report.parse(JSON.parse(text))).flatMap(one => one.SpecReports);
  const passed = specs.filter(one => one.LeafNodeType === 'It' && one.State === 'passed').length;
  const skips = new Map<string, number>();
  const failures: string[] = [];
  for (const { State, Failure, ContainerHierarchyTexts, LeafNodeText } of specs) {
    const [reason = ''] = (Failure?.Message ?? '').split('\n');
    if (State === 'skipped' && reason) skips.set(reason, (skips.get(reason) ?? 0) + 1);
    if (!['passed', 'skipped', 'pending'].includes(State))
      failures.push(`${[...(ContainerHierarchyTexts ?? []), LeafNodeText].join(' ')}: ${reason}`);
  }
  if (passed + failures.length === 0) failures.push('no test has run');
  return { outcome: withFailures({ ...NOTHING, passed }, failures), skips };
}

export function describe({ outcome, skips }: Verdict): string {
  const skipped = [...skips.values()].reduce((sum, count) => sum + count, 0);
  const reasons = [...skips].map(([reason, count]) => `${String(count).padStart(5)}  ${reason}\n`);
  return `${outcome.passed} passed, ${outcome.failed} failed, ${skipped} skipped:\n${reasons.join('')}`;
}
