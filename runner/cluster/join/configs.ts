/** Makes the configs of new machines: what the book has for them, up to their config. */

import { KfsError } from '../../../base/errors.ts';
import { isGood } from '../../events.ts';
import type { InstallMachine } from '../../install/arming.ts';
import { readJournal } from '../../journal/read-journal.ts';
import { History } from '../../run/history.ts';
import { inRounds } from '../../run/rounds.ts';
import type { Runner } from '../../run/runner.ts';
import type { CellRef } from '../../run/subjects.ts';
import type { StatePaths } from '../../state.ts';

const CONFIG = 'os-config';

/** Rejects when a step fails, with what went wrong. */
export async function makeConfigs(runner: Runner, names: string[]): Promise<void> {
  // Another machine may have had the name. What is done now is for the new one.
  await runner.forget(names);
  const { steps } = runner.manifest();
  const last = steps.findIndex(({ id }) => id === CONFIG);
  const needed = new Set(steps.slice(0, last + 1).map(({ id }) => id));
  const left = runner.joining(names);
  const made = new Set<string>();
  const run = async (cells: CellRef[], what: string[] = [], mode: 'run' | 'force' = 'run') => {
    const results = await runner.series({ what, cells }, { by: 'join', mode, unattended: true });
    const bad = results.find(({ outcome }) => !isGood(outcome));
    if (bad) throw new KfsError('refused', `\`${bad.step}\` for ${bad.subject}: ${bad.reason}`);
    for (const { step, subject, outcome } of results)
      if (step === CONFIG && outcome === 'done') made.add(subject);
    return true;
  };
  await inRounds(() => left().filter(({ step }) => needed.has(step)), run);
  // The same machine may come back under the name that it had, and waits for a config that is newer than its request.
  // The step's check also passes with the former config.
  const others = names.filter(name => !made.has(name)).map(subject => ({ step: CONFIG, subject }));
  if (others.length > 0) await run(others, [CONFIG], 'force');
}

/** Whether the book last made this name's config for another network card, system disk, or address. */
export function isConfigOutdated(paths: StatePaths, { name, mac, disk, address }: InstallMachine): boolean {
  const journal = readJournal(paths);
  try {
    const entries = new History(journal.events()).entries(CONFIG, name);
    const then = entries.findLast(({ run }) => run?.finished?.outcome === 'done')?.run?.started.inputs ?? {};
    const now = { KFS_MAC: mac, KFS_DISK: disk, KFS_ADDRESS: address };
    return Object.entries(now).some(([variable, value]) => (then[variable] ?? value) !== value);
  } finally {
    journal.close();
  }
}
