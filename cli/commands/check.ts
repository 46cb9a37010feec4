/** `kfs check`: proves again what was done, and shows what drifted. */

import type { Command } from 'commander';
import { assertKnown } from '../../cluster/operate/open.ts';
import { globals } from '../context.ts';
import { openOrAttach } from '../open-book.ts';
import { exitCodeOfRound, showSeries } from '../terminal/series.ts';

const HELP = `
Runs only the checks, which change nothing. Without a name, the command checks
the steps that are done, except one-time steps. If you name a step, the command
checks it even if it isn't done yet. It checks a one-time step only if you name
the step and it is done.

If the check of a finished step fails, the step's state becomes "drifted", and
the next kfs run repairs it. The command prints only the checks that fail.

Several checks run at once. One that fails is repeated alone before it counts.

The exit code is 0 if all checks passed, and 1 otherwise.`;

export function register(cli: Command): void {
  cli
    .command('check')
    .argument('[what...]', 'steps, pages, chapters, or parts (default: the whole book)')
    .option('--all', 'also check steps that were never done')
    .option('--verbose', 'also list the checks that pass')
    .addHelpText('after', HELP)
    .action(
      async (what: string[], { all, verbose }: { all?: boolean; verbose?: boolean }, command: Command) => {
        const context = globals(command);
        const runner = await openOrAttach(context);
        try {
          assertKnown(runner.manifest(), what);
          const options = { mode: 'check', keepGoing: true, all } as const;
          const shown = { onlyChanges: true, verbose };
          process.exitCode = exitCodeOfRound(await showSeries(runner, { what }, options, shown, context));
        } finally {
          await runner.close();
        }
      },
    );
}
