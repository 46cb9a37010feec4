/** `kfs bench`, which is `npm run bench`: each benchmark prints ratios against a peer run in the same minute. */

import { globSync } from 'node:fs';
import type { Command } from 'commander';
import { notAmong } from '../../base/errors.ts';
import { CHECKOUT } from '../../runner/state.ts';
import { globals, paint } from '../context.ts';
import { EXIT } from '../exit.ts';
import { interruptSignal } from '../terminal/interruptible.ts';
import { printVerdict } from '../terminal/verdict.ts';

export function register(cli: Command): void {
  cli
    .command('bench')
    .argument('[name...]', 'only benchmarks whose path contains one of these texts')
    .action(async (names: string[], _flags: object, command: Command) => {
      const files = benchmarks(names);
      if (globals(command).json) return printVerdict();
      const { runCommand, tool } = await import('../../e2e/harness/suite.ts');
      const signal = interruptSignal();
      let failed = 0;
      for (const file of files) {
        process.stdout.write(`\n${paint('bold', file)}\n`);
        if ((await runCommand(tool('node'), [file], signal)) !== 0) failed++;
        if (signal.aborted) break;
      }
      process.exitCode = signal.aborted ? EXIT.interrupted : failed > 0 ? EXIT.failed : EXIT.ok;
    });
}

function benchmarks(names: string[]): string[] {
  const benches = globSync('{lab,e2e}/**/*.bench.ts', { cwd: CHECKOUT }).sort();
  const unknown = names.find(name => !benches.some(file => file.includes(name)));
  if (unknown !== undefined) throw notAmong(`there is no benchmark ${unknown}`, benches);
  return names.length === 0 ? benches : benches.filter(file => names.some(name => file.includes(name)));
}
