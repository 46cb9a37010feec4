/** A book of a few steps, a state directory with a real journal, and the root of the machine n1. */

import { utimesSync } from 'node:fs';
import { join } from 'node:path';
import type { TestContext } from 'node:test';
import { replaceFile } from '../../../../base/replace-file.ts';
import { compileBook } from '../../../../runner/book/compile.ts';
import type { Manifest } from '../../../../runner/book/manifest.ts';
import { bookFolder } from '../../../../runner/book/testing/books.ts';
import type { Outcome } from '../../../../runner/events.ts';
import { openJournal } from '../../../../runner/journal/journal.ts';
import { inputsOf } from '../../../../runner/run/environment.ts';
import { type StatePaths, statePaths } from '../../../../runner/state.ts';
import { CLUSTER_RULES } from '../../../plan/for-runner.ts';
import { loadPlan } from '../../../plan/load.ts';
import { ONE } from '../../../plan/testing/plans.ts';
import { runOf } from '../../../testing/finished.ts';
import { explainMachine } from '../explain.ts';
import { readInventory } from '../inventory.ts';
import { findingsOf, type Item } from '../model/model.ts';
import { TestRoot } from './root.ts';

/** The text of a step that writes a file. */
export const writes = (path: string, body: string, mode = '0644'): string =>
  `sudo install -D -m ${mode} /dev/stdin ${path} <<EOF\n${body}EOF`;

export class TestCluster {
  readonly root: TestRoot;
  readonly paths: StatePaths;
  readonly #context: TestContext;
  #manifest!: Manifest;
  #runs = 0;

  constructor(context: TestContext) {
    const folder = bookFolder(context, { 'state/cluster.yaml': ONE });
    this.#context = context;
    this.paths = statePaths(join(folder, 'state'));
    this.root = new TestRoot(join(folder, 'root'));
  }

  /** Replaces the book. */
  async edition(steps: string[], hooks: Manifest['hooks'] = {}): Promise<void> {
    const page = `---\ntitle: One\n---\n\n## A section\n\n${steps.join('\n')}`;
    const manifest = await compileBook(bookFolder(this.#context, { 'content/docs/1/1-one.mdx': page }));
    this.#manifest = { ...manifest, hooks };
  }

  /** A file of the state directory, which is older than any run unless it's `new`. */
  keep(file: string, contents: string | Buffer, age: 'old' | 'new' = 'old'): void {
    const path = join(this.paths.root, file);
    replaceFile(path, contents);
    if (age === 'old') utimesSync(path, 1, 1);
  }

  /** Records runs of today's steps for n1. The test itself writes their files. */
  ran(ids: string[], outcome: Outcome = 'done', identity = 'plan:n1'): void {
    const journal = openJournal(this.paths);
    for (const id of ids) {
      const step = this.#manifest.steps.find(one => one.id === id)!;
      const common = { at: Date.now() - 60_000, run: `run-${++this.#runs}` };
      const inputs = inputsOf({ plan: loadPlan(this.paths.plan), rules: CLUSTER_RULES }, this.paths);
      const events = runOf(step, { ...common, subject: 'n1', identity, inputs: inputs(step, 'n1') }, outcome);
      if (outcome !== 'proven') events.splice(1, 0, { type: 'run.shipped', ...common, bootId: 'boot' });
      journal.keepText(step.digest, step);
      for (const event of events) journal.append(event);
    }
    journal.close();
  }

  async explain(asked?: string) {
    const { paths } = this;
    const question = { machine: 'n1', asked, paths, plan: loadPlan(paths.plan), manifest: this.#manifest };
    let sent = '';
    const { explained } = await explainMachine(question, undefined, async request => {
      sent = await this.root.probe(request);
      return readInventory(sent);
    });
    const item = <Kind extends Item['kind'] = 'file'>(name: string) =>
      explained.items.find(one => one.name === name) as Extract<Item, { kind: Kind }>;
    const findings = Object.fromEntries(findingsOf(explained).map(({ name, verdict }) => [name, verdict]));
    return { explained, sent, item, findings };
  }
}
