import { readJournal } from '../../../runner/journal/read-journal.ts';
import { differing } from '../../../runner/run/cells/fold.ts';
import { History } from '../../../runner/run/cells/history.ts';
import type { CellRef } from '../../../runner/run/cells/subjects.ts';
import type { Runner } from '../../../runner/run/runner.ts';
import { inRounds, type Obstacle, obstacleIn } from '../../../runner/run/series/rounds.ts';
import type { Workspace } from '../../../runner/state.ts';
import type { InstallMachine } from '../../install/arming.ts';
import { CLUSTER_RULES } from '../../plan/for-runner.ts';
import { loadPlan } from '../../plan/load.ts';

/** Resolves with undefined when all configs are there. */
export async function makeConfigs(
  runner: Runner,
  names: string[],
  signal?: AbortSignal,
): Promise<Obstacle | undefined> {
  const { steps, hooks } = runner.manifest();
  const { config } = hooks;
  if (config === undefined)
    return {
      kind: 'stuck',
      reason: 'the book has no step that creates configs: name one as `hooks.config` in book.yaml',
    };
  // Another machine may have had the name. What is done now is for the new one.
  await runner.forget(names);
  const ids = steps.map(({ id }) => id);
  const isNeeded = ({ step }: CellRef) => ids.indexOf(step) <= ids.indexOf(config);
  const left = () => {
    const { cells, blocked } = runner.joining(names);
    return { cells: cells.filter(isNeeded), ...(blocked && isNeeded(blocked.cell) && { blocked }) };
  };
  const made = new Set<string>();
  const run = async (cells: CellRef[], what: string[] = [], mode: 'run' | 'force' = 'run') => {
    const results = await runner.series({ what, cells }, { by: 'join', mode, unattended: true, signal });
    for (const { step, subject, outcome } of results)
      if (step === config && outcome === 'done') made.add(subject);
    return { results, stopped: signal?.aborted ?? false };
  };
  const obstacle = await inRounds(runner, left, run);
  // The same machine may come back under the name that it had, and waits for a config that is newer than its request.
  // The step's check also passes with the former config.
  const others = names.filter(name => !made.has(name)).map(subject => ({ step: config, subject }));
  return obstacle || others.length === 0 ? obstacle : obstacleIn(await run(others, [config], 'force'));
}

/** Whether the book last made this name's config with other values, such as another network card or domain. */
export async function isConfigOutdated(
  { book, paths }: Workspace,
  { name }: InstallMachine,
): Promise<boolean> {
  const { compileBook } = await import('../../../runner/book/compile.ts');
  const { config = '' } = (await compileBook(book)).hooks;
  const journal = readJournal(paths);
  try {
    const entries = new History(journal.events()).entries(config, name);
    const then = entries.findLast(({ run }) => run?.finished?.outcome === 'done')?.run?.started.inputs ?? {};
    const now = CLUSTER_RULES.environment(loadPlan(paths.plan), paths, name, 'workstation');
    return differing(CLUSTER_RULES, now, then).length > 0;
  } finally {
    journal.close();
  }
}
