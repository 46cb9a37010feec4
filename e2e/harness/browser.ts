/** End-to-end tests in a real Chromium, by Playwright. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { CHECKOUT } from '../../runner/state.ts';
import { PassedTests } from './passed/passed.ts';
import { readersIn, watching } from './passed/readers.ts';
import { type Counts, nothingMatches, runCommand, type Suite, sayUnchanged, tool } from './suite.ts';
import { testFiles } from './unit.ts';

export const browserSuite: Suite = {
  name: 'browser',
  needs: ['chromium'],
  about: 'reading, clicking and proving in Chromium against the real runner',
  async run({ output, signal, filter, trusting }) {
    const passed = new PassedTests('browser');
    const files = testFiles(['e2e/*.spec.ts']);
    const known = passed.has(...files);
    if (trusting && known) {
      sayUnchanged('these tests');
      return { passed: 0, failed: 0, skipped: 0 };
    }
    const readers = join(output, 'readers');
    const report = join(output, 'report.json');
    const args = [
      'test',
      '--config',
      'e2e/playwright.config.ts',
      '--reporter=list,json',
      ...(filter ? ['--pass-with-no-tests', filter] : []),
    ];
    const status = await runCommand(tool('playwright'), args, signal, {
      PLAYWRIGHT_JSON_OUTPUT_NAME: report,
      ...watching(readers, join(CHECKOUT, files[0]!)),
    });
    const counts = countsOfReport(readFileSync(report, 'utf8'), status);
    const some = Object.values(counts).some(count => count > 0);
    if (!filter && counts.failed + counts.skipped === 0) passed.remember([files], readersIn(readers));
    return filter && !some ? nothingMatches(filter) : counts;
  },
};

/** Totals of Playwright's JSON report; a flaky test is a failed one. */
function countsOfReport(text: string, status: number): Counts {
  const { stats } = JSON.parse(text) as {
    stats: { expected: number; unexpected: number; flaky: number; skipped: number };
  };
  const failed = stats.unexpected + stats.flaky;
  return {
    passed: stats.expected,
    failed: status !== 0 && failed === 0 ? 1 : failed,
    skipped: stats.skipped,
  };
}
