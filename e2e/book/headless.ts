/** The workstation's chapters, run headless from an empty state: once to prove their checks, once more to change nothing. */
import { mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseDocument } from 'yaml';
import type { Suite } from '../harness/suite.ts';
import { runBook, succeeds, untilFailure } from './book-run.ts';

const TRUST = 'one-machine/roots-of-trust';

export const firstPagesSuite: Suite = {
  name: 'first-pages',
  scope: 'quick',
  about: "the real book's first pages, up to the plan and its variables, with --prove and then --twice",
  run: onWorkstation('plan-env'),
};

export const headlessSuite: Suite = {
  name: 'headless',
  scope: 'book',
  minutes: 25,
  about: "the workstation's chapters with the example's plan and all software, with --prove and then --twice",
  run: onWorkstation(TRUST),
};

function onWorkstation(to: string): Suite['run'] {
  return async ({ signal, output }) => {
    using folder = mkdtempDisposableSync(join(tmpdir(), 'kfs-headless-'));
    const state = folder.path;
    return await untilFailure([
      // The plan of the book's example is written only if its step is named.
      () => runBook(state, ['--to', 'plan', '--prove'], signal),
      () => succeeds(state, ['record', 'write', join(output, 'record.json')], signal),
      () => {
        rehearse(state);
        return runBook(state, ['--from', 'plan-show', '--to', to, '--prove'], signal);
      },
      () => runBook(state, ['--to', to, '--twice'], signal),
    ]);
  };
}

/**
 * With machines of a reader's own, somebody would have to carry the backup out of the house. And the example's addresses
 * may be real ones here, so ssh gets no way to them.
 */
function rehearse(state: string): void {
  const [file, config] = [join(state, 'cluster.yaml'), join(state, 'unreachable.config')];
  writeFileSync(config, 'ProxyCommand false\n');
  const plan = parseDocument(readFileSync(file, 'utf8').replaceAll('power: manual', 'power: lab'));
  plan.setIn(['ssh', 'config'], config);
  writeFileSync(file, plan.toString());
}
