/** `kfs bench`, which is `npm run bench`: each benchmark prints ratios against a peer run in the same minute. */

import { existsSync, globSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { Command } from 'commander';
import { KfsError, notAmong } from '../../base/errors.ts';
import { CHECKOUT } from '../../runner/state.ts';
import { globals, paint } from '../context.ts';
import { EXIT } from '../exit.ts';
import { interruptSignal } from '../terminal/interruptible.ts';
import { printVerdict } from '../terminal/verdict.ts';

const HELP = `
  kfs bench commands                     every command that needs no cluster
  kfs bench commands --only 'kfs lint'   only these rows
  kfs bench pages --against ../older     every kind of page, in two checkouts
  kfs --state DIR bench cluster          the commands that need a cluster

Without --state, no cluster is measured. DIR must belong to a running lab with a
finished cluster, which gets one more backup.`;

interface Flags {
  against?: string;
  only?: string[];
}

export function register(cli: Command): void {
  cli
    .command('bench')
    .argument('[name...]', 'only benchmarks whose path contains one of these texts')
    .option('--against <checkout>', 'also measure the commands and pages of this other checkout')
    .option('--only <text...>', 'only the commands and pages whose row contains one of these texts')
    .addHelpText('after', HELP)
    .action(async (names: string[], _flags: Flags, command: Command) => {
      const files = benchmarks(names);
      const options = passedOn(command.optsWithGlobals());
      if (globals(command).json) return printVerdict();
      const { runCommand, tool } = await import('../../e2e/harness/suite.ts');
      const signal = interruptSignal();
      let failed = 0;
      for (const file of files) {
        process.stdout.write(`\n${paint('bold', file)}\n`);
        if ((await runCommand(tool('node'), [file, ...options], signal)) !== 0) failed++;
        if (signal.aborted) break;
      }
      process.exitCode = signal.aborted ? EXIT.interrupted : failed > 0 ? EXIT.failed : EXIT.ok;
    });
}

/** The benchmarks run in the checkout, so paths become absolute. `KFS_STATE` names no cluster for them. */
function passedOn({ against, state, only = [] }: Flags & { state?: string }): string[] {
  if (against !== undefined && !existsSync(join(against, 'kfs')))
    throw new KfsError('usage', `${against} isn't a checkout of kfs`, {
      next: 'create one: git worktree add ../older COMMIT',
    });
  return [
    ...(against === undefined ? [] : [`--against=${resolve(against)}`]),
    ...(state === undefined ? [] : [`--state=${resolve(state)}`]),
    ...only.map(text => `--only=${text}`),
  ];
}

function benchmarks(names: string[]): string[] {
  const benches = globSync('{lab,e2e}/**/*.bench.ts', { cwd: CHECKOUT }).sort();
  const unknown = names.find(name => !benches.some(file => file.includes(name)));
  if (unknown !== undefined) throw notAmong(`there is no benchmark ${unknown}`, benches);
  return names.length === 0 ? benches : benches.filter(file => names.some(name => file.includes(name)));
}
