/** `kfs accept`: takes what is stale as it is, without running it; on the page, the button *Accept as it is*. */

import type { Command } from 'commander';
import { KfsError } from '../../base/errors.ts';
import { assertKnown } from '../../cluster/operate/open.ts';
import type { CellRef } from '../../runner/run/cells/subjects.ts';
import type { Runner } from '../../runner/run/runner.ts';
import { globals, teller } from '../context.ts';
import { assertMachines, sortWords } from '../machine-words.ts';
import { openOrAttach } from '../open-book.ts';
import { printResult } from '../terminal/result.ts';
import { select } from './status.ts';

const HELP = `
A finished step becomes stale when its text or a value that it uses changes, or
when a step that it depends on runs again. If the change doesn't matter on your
machine, accept the step: it counts as done with the new text. This matters most
when running the step again would destroy something.

The exit code is 0 if the command accepted a step, and 1 if no step was stale.

Examples:
  kfs status one-machine/ceph --reasons    show why steps are stale
  kfs accept ceph-osd                      accept it on all machines
  kfs accept ceph-osd --on n2              accept it on n2 only`;

export function register(cli: Command): void {
  cli
    .command('accept')
    .argument('[what...]', 'steps, pages, chapters, or parts (at least one)')
    .option('--on <machine...>', 'only on these machines (or workstation)')
    .addHelpText('after', HELP)
    .action(async (words: string[], flags: { on?: string[] }, command: Command) => {
      const at = globals(command);
      await using runner = await openOrAttach(at);
      const known = { manifest: runner.manifest(), plan: runner.plan() };
      const { what, on } = sortWords(known, { what: words, on: flags.on });
      assertNamed(what);
      assertKnown(known.manifest, what);
      assertMachines(known, on ?? []);
      const named = select(runner.manifest(), runner.cells(), what);
      const asked = named.filter(({ subject }) => on === undefined || on.includes(subject));
      const accepted: CellRef[] = [];
      for (const { step, subject } of asked)
        if (await acceptStale(runner, { step, subject }, teller(at))) accepted.push({ step, subject });
      printResult(at, { accepted });
      if (accepted.length === 0)
        process.stderr.write('none of these steps is stale, so there is nothing to accept\n');
      process.exitCode = accepted.length > 0 ? 0 : 1;
    });
}

/** Nothing means everything elsewhere; here it would take back what nobody has looked at. */
function assertNamed(what: string[]): void {
  if (what.length > 0) return;
  throw new KfsError('usage', 'the command needs the name of something to accept', {
    next: 'name a step, a page, a chapter, or a part (`kfs status --reasons` shows which steps are stale)',
  });
}

/** Looks again first: what stood on something stale may have ceased to be, since that was accepted. */
async function acceptStale(
  runner: Runner,
  { step: id, subject }: CellRef,
  tell: (line: string) => void,
): Promise<boolean> {
  const cell = runner.cell(id, subject);
  const step = runner.manifest().steps.find(each => each.id === id);
  if (!step || cell?.status !== 'stale') return false;
  await runner.accept(id, subject, step.digest);
  tell(`accepted ${id} on ${subject} (${cell.reason})`);
  return true;
}
