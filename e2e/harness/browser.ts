/** End-to-end tests in a real Chromium, by Playwright. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { z } from 'zod';
import { ensurePackages } from '../../base/host-packages.ts';
import { readJson } from '../../base/json-file.ts';
import { runOffline } from './offline.ts';
import { CHROMIUM, HEADLESS_SHELL, NAMESPACES, SSH } from './packages.ts';
import { NOTHING, type Suite, tool, withFailures } from './suite.ts';
import { testFiles } from './unit.ts';

const errorSchema = z.object({ message: z.string(), location: z.object({ line: z.number() }).optional() });
const testSchema = z.object({
  status: z.string(),
  results: z.array(z.object({ errors: z.array(errorSchema) })),
});

/** The part of Playwright's JSON report that we read. */
const groupSchema = z.object({
  specs: z.array(z.object({ file: z.string(), title: z.string(), tests: z.array(testSchema) })).optional(),
  get suites() {
    return z.array(groupSchema).optional();
  },
});
type Group = z.infer<typeof groupSchema>;

const specsIn = ({ specs = [], suites = [] }: Group): NonNullable<Group['specs']> => [
  ...specs,
  ...suites.flatMap(specsIn),
];

function causeOf({ status, results }: z.infer<typeof testSchema>): string {
  if (status === 'skipped') return "didn't run";
  const error = results[0]?.errors[0];
  if (!error) return 'failed';
  const said = stripVTControlCharacters(error.message).replace(/\s+/g, ' ').slice(0, 300);
  return error.location ? `line ${error.location.line}: ${said}` : said;
}

/** These take long, or need the pages of another book. */
const MORE =
  'e2e/{accessible,cluster,cluster-drawing,exercises,folds,route,rules,runbook,trace,truth}.spec.ts';

/** Only Debian has the package, and the tests also pass without it. */
async function offerHeadlessShell(): Promise<void> {
  if (!existsSync('/usr/lib/chromium/chromium')) return;
  await ensurePackages([HEADLESS_SHELL], console.log).catch(() =>
    console.log(
      `These tests use the full Chromium. They're faster with the package ${HEADLESS_SHELL.package}.`,
    ),
  );
}

const specSuite = (suite: Pick<Suite, 'name' | 'scope' | 'about' | 'minutes'>, files: string[]): Suite => ({
  ...suite,
  needs: [CHROMIUM, ...SSH, ...NAMESPACES],
  beside: true,
  matches: filter => files.some(file => file.includes(filter)),
  async run({ output, signal, filter = '' }) {
    await offerHeadlessShell();
    const report = join(output, 'report.json');
    const chosen = files.filter(file => file.includes(filter));
    const args = ['test', '--config=e2e/playwright.config.ts', '--reporter=list,json', ...chosen];
    const { status, strays } = await runOffline(tool('playwright'), args, signal, {
      PLAYWRIGHT_JSON_OUTPUT_NAME: report,
    });
    const specs = specsIn(readJson(report, groupSchema, `run \`kfs test ${suite.name}\` again`) ?? {});
    const failures = specs
      .filter(({ tests }) => tests.some(test => test.status !== 'expected'))
      .map(({ file, title, tests }) => `e2e/${file}: ${title}: ${causeOf(tests[0]!)}`);
    const passed = specs.length - failures.length;
    if (status !== 0 && failures.length === 0) failures.push(`Playwright ended with status ${status}`);
    return withFailures({ ...NOTHING, passed }, [...failures, ...strays]);
  },
});

export const browserSuite = specSuite(
  {
    name: 'browser',
    scope: 'quick',
    about: 'a small book in Chromium, with the real server and engine, and three machines behind sshd',
  },
  testFiles(['e2e/*.spec.ts', `!${MORE}`]),
);

export const moreBrowserSuite = specSuite(
  {
    name: 'more-browser',
    scope: 'lab',
    about: "the same for the cluster's pages, the engine's rules, routes, folds, and accessibility",
  },
  testFiles([MORE]),
);
