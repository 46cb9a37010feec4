/** `kfs software tools`. */
import type { Command } from 'commander';
import { borrowedFolder } from '../../../base/borrowed.ts';
import { formatError, KfsError } from '../../../base/errors.ts';
import { ensurePackages } from '../../../base/host-packages.ts';
import { hostPackages } from '../../../software/builder/host.ts';
import { borrowTools, STEP_TOOLS } from '../../../software/builder/tools.ts';
import { globals } from '../../context.ts';
import { interruptible } from '../../terminal/interruptible.ts';
import { progressLine } from '../../terminal/progress.ts';
import { printResult } from '../../terminal/result.ts';

export function registerTools(software: Command): void {
  software
    .command('tools')
    .description(
      "borrow the tools that this computer lacks from Debian, and name those that can't be borrowed",
    )
    .action(async (_flags: unknown, command: Command) => {
      const borrowed = await interruptible(signal => borrowTools(STEP_TOOLS, progressLine(), signal));
      const git = { package: 'git', why: 'updates the book', probe: 'git' };
      await ensurePackages([...hostPackages(), git], text => console.error(text));
      const folder = borrowedFolder();
      const text =
        borrowed.length > 0 ? `borrowed in ${folder}: ${borrowed.join(' ')}` : 'no tool is borrowed';
      printResult(globals(command), { borrowed, folder }, text);
    });
}

/** Before a command runs steps. Without a network, the book can still be read, and many steps work. */
export async function borrowForSteps(): Promise<void> {
  try {
    await borrowTools(STEP_TOOLS, progressLine());
  } catch (error) {
    if (!(error instanceof KfsError)) throw error;
    process.stderr.write(`kfs: some steps will lack their tools: ${formatError(error)}\n`);
  }
}
