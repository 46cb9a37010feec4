/** The first pages, run headless from an empty state: once to prove their checks, once more to change nothing. */
import { mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setInPlan } from '../../cluster/plan/edit.ts';
import type { Suite } from '../harness/suite.ts';
import { BookLab } from './book-lab.ts';

const LAST = 'plan-env';

export const firstPagesSuite: Suite = {
  name: 'first-pages',
  scope: 'quick',
  about: "the real book's first pages, up to the plan and its variables, with --prove and then --twice",
  async run(context) {
    using state = mkdtempDisposableSync(join(tmpdir(), 'kfs-headless-'));
    return await new BookLab(state.path, context).count(async book => {
      // The plan of the book's example is written only if its step is named.
      await book.runBook('--to', 'plan', '--prove');
      await book.succeeds(['record', 'write', join(context.output, 'record.json')]);
      keepPackets(state.path);
      await book.runBook('--from', 'plan-show', '--to', LAST, '--prove');
      await book.runBook('--to', LAST, '--twice');
    });
  },
};

/** The example's addresses may be real ones here, so ssh gets no way to them. */
function keepPackets(state: string): void {
  const [file, config] = [join(state, 'cluster.yaml'), join(state, 'unreachable.config')];
  writeFileSync(config, 'ProxyCommand false\n');
  setInPlan(file, ['ssh', 'config'], config);
}
