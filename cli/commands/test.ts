/** `kfs test`, which is `npm test`. The tests are loaded only when it's called, so the program starts without them. */

import { type Command, Option } from 'commander';
import { globals } from '../context.ts';
import { EXIT } from '../exit.ts';
import { printResult } from '../terminal/result.ts';
import { printVerdict } from '../terminal/verdict.ts';
import { whole } from '../values.ts';

const HELP = `
Scopes:
  quick   what needs no lab and no builder (npm test)
  lab     builder, lab, image, site, and the book through etcd (npm run test:lab)
  book    the whole book on one machine (npm run test:book)

A test that can't run or doesn't end has failed, and the summary says why.`;

export function register(cli: Command): void {
  cli
    .command('test')
    .argument('[suite...]', 'suites to run (default: the quick ones)')
    .addOption(
      new Option('--scope <scope...>', 'run the suites of these scopes').choices(['quick', 'lab', 'book']),
    )
    .option('--full', 'run all suites, or the named ones at their full length (npm run test:full)')
    .addOption(
      new Option(
        '--release',
        "run the release suites that the edition in package.json hasn't passed",
      ).conflicts(['scope', 'full', 'with', 'only', 'continue']),
    )
    .option('--with <suite...>', 'also run these suites')
    .option('--fresh', 'run lab-book from an empty disk, instead of restoring saved chapters')
    .option('--within <minutes>', "fail the suites that haven't ended after this time", whole(1, 100_000))
    .option('--only <text>', 'only the part of this name, or the test files whose path contains this text')
    .option('--keep', 'leave the lab of a suite that runs the book, to look at its machines')
    .option('--continue <dir>', 'continue in such a lab with the trial that has failed, and record no pass')
    .option('--list', 'list the suites, with the last pass of each long one')
    .addHelpText('after', HELP)
    .action(async (names: string[], flags, command: Command) => {
      const { listSuites, runRelease, runTests } = await import('../../e2e/harness/main.ts');
      if (flags.list) {
        const { SUITES } = await import('../../e2e/harness/suites.ts');
        const suites = SUITES.map(({ name, scope }) => ({ name, scope }));
        return printResult(globals(command), { suites }, listSuites().trimEnd());
      }
      if (globals(command).json) return printVerdict();
      const interrupt = new AbortController();
      process.once('SIGINT', () => interrupt.abort()).once('SIGTERM', () => interrupt.abort());
      const passed = await (flags.release ? runRelease : runTests)(names, flags, interrupt.signal);
      process.exitCode = interrupt.signal.aborted ? EXIT.interrupted : passed ? EXIT.ok : EXIT.failed;
    });
}
