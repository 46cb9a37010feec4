/** The real engine, journal, and hub on scripted machines, and all that can happen to them while pages are open. */

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Ask, AskType, Question } from '../../protocol/messages.ts';
import { createRunner } from '../../run/engine.ts';
import { testBook } from '../../run/testing/book.ts';
import type { TestPlan } from '../../run/testing/plan.ts';
import { TEST_RULES, testPlan } from '../../run/testing/plan.ts';
import { scriptedMachine } from '../../run/testing/scripted-machine.ts';
import { statePaths } from '../../state.ts';
import { Hub } from '../hub.ts';
import { type Asker, answer } from '../requests.ts';
import { planChanged } from '../watch.ts';

export const STEPS = ['one', 'two', 'three'];

/** `edition` changes the text of `two`. The check of `three` never passes. */
export const bookOf = (edition: number) =>
  testBook({
    a: {
      'step:one': { text: 'one $KFS_CLUSTER', check: 'one $KFS_CLUSTER' },
      'step:two': { on: 'all', text: `two ${edition}`, check: `two ${edition}` },
      'step:three': { text: 'three', check: 'never' },
    },
  });

const planOf = (edition: number): TestPlan => ({
  ...testPlan(['etcd', 'control', 'storage', 'node'], ...(edition % 3 === 2 ? [] : [['node' as const]])),
  name: `test${edition % 2}`,
});

export class World {
  readonly machines = new Map(['workstation', 'n1', 'n2'].map(name => [name, scriptedMachine(name)]));
  readonly #paths = statePaths(mkdtempSync(join(tmpdir(), 'kfs-world-')));
  hub!: Hub;
  #book = bookOf(0);
  #plan = planOf(0);

  async start(): Promise<void> {
    const machines = (name: string) => this.machines.get(name)!.machine;
    const runner = await createRunner({
      rules: TEST_RULES,
      manifest: this.#book,
      plan: this.#plan,
      paths: this.#paths,
      machines,
    });
    this.hub = new Hub(runner, 'server', this.#paths);
    await runner.resume();
  }

  async stop(): Promise<void> {
    this.hub.close();
    await this.hub.runner.close();
    this.hub.runs.close();
  }

  /** Asks as a page does. Like a page, it doesn't wait for a run to end. Resolves with whether it was accepted. */
  async ask<T extends AskType>(question: Question<T>): Promise<boolean> {
    try {
      await answer(this.hub, {} as Asker, { ...question, request: 1 } as unknown as Ask);
      return true;
    } catch {
      return false;
    }
  }

  editBook(edition: number): void {
    this.#book = bookOf(edition);
    this.hub.runner.setManifest(this.#book);
    this.hub.announceBook();
  }

  /** Without an edition, the file is broken. */
  editPlan(edition?: number): void {
    const loadPlan = () => {
      if (edition === undefined) throw new Error('broken');
      this.#plan = planOf(edition);
      return this.#plan;
    };
    planChanged({ hub: this.hub, loadPlan });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.stop();
    rmSync(this.#paths.root, { recursive: true, force: true });
  }
}
