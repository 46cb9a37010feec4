/** The first pages, run headless from an empty state: once to prove their checks, once more to change nothing. */
import { mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setInPlan } from '../../cluster/plan/edit.ts';
import type { Suite } from '../harness/suite.ts';
import { runBook, succeeds, untilFailure } from './book-run.ts';

const LAST = 'plan-env';

export const firstPagesSuite: Suite = {
  name: 'first-pages',
  scope: 'quick',
  about: "the real book's first pages, up to the plan and its variables, with --prove and then --twice",
  async run({ signal, output }) {
    using folder = mkdtempDisposableSync(join(tmpdir(), 'kfs-headless-'));
    const state = folder.path;
    return await untilFailure([
      // The plan of the book's example is written only if its step is named.
      () => runBook(state, ['--to', 'plan', '--prove'], signal),
      () => succeeds(state, ['record', 'write', join(output, 'record.json')], signal),
      () => {
        keepPackets(state);
        return runBook(state, ['--from', 'plan-show', '--to', LAST, '--prove'], signal);
      },
      () => runBook(state, ['--to', LAST, '--twice'], signal),
    ]);
  },
};

/** The example's addresses may be real ones here, so ssh gets no way to them. */
function keepPackets(state: string): void {
  const [file, config] = [join(state, 'cluster.yaml'), join(state, 'unreachable.config')];
  writeFileSync(config, 'ProxyCommand false\n');
  setInPlan(file, ['ssh', 'config'], config);
}
