/** The server over the real engine, with a small book and a site of two files, in a folder of its own. */

import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { eventually } from '../../../base/testing/eventually.ts';
import type { Manifest } from '../../book/manifest.ts';
import type { RunEvent } from '../../events.ts';
import { createRunner } from '../../run/engine.ts';
import { testBook } from '../../run/testing/book.ts';
import type { TestPlan } from '../../run/testing/plan.ts';
import { TEST_RULES } from '../../run/testing/plan.ts';
import { sideMachine } from '../../run/testing/runner-fixture.ts';
import { statePaths } from '../../state.ts';
import { siteScripts } from '../csp.ts';
import type { FurtherServices } from '../further.ts';
import { startServer } from '../server.ts';
import { servePages } from '../static.ts';
import { RELAY, Relay } from './relay.ts';
import { addressOf, type Knock, Visitor } from './visitor.ts';

export const BOOK = testBook({
  first: { 'step:alpha': { text: 'echo alpha > alpha\n', check: 'test -e alpha\n' } },
  second: { 'event:relay': { text: RELAY, check: 'true\n', timeoutMs: 600_000 } },
});

/** What a page sends to run a step of this book. */
export function runMessage(book: Manifest, step: string, subject = 'workstation') {
  const { digest } = book.steps.find(({ id }) => id === step)!;
  return { type: 'run', step, subject, digest, mode: 'run' as const };
}

/** Each machine of the plan is a supervisor of its own on this host, so no address of the plan is contacted. */
export async function serverFixture(
  manifest = BOOK,
  plan: TestPlan | null = null,
  further?: FurtherServices,
) {
  const folder = await mkdtemp(join(tmpdir(), 'kfs-server-'));
  const paths = statePaths(join(folder, 'state'));
  const machines = (name: string) => (name === 'workstation' ? null : sideMachine(paths, name));
  const runner = await createRunner({ rules: TEST_RULES, manifest, plan, paths, machines });
  const events: RunEvent[] = [];
  runner.subscribe(event => void events.push(event));
  const pages = servePages(await writeSite(folder));
  const server = await startServer({ runner, further, paths, pages, port: 0 });
  const address = addressOf(server.url);
  const cleanups: (() => unknown)[] = [];
  function visit(knock?: Knock): Visitor {
    const visitor = new Visitor(address, knock);
    cleanups.push(() => visitor.leave());
    return visitor;
  }
  return {
    runner,
    server,
    address,
    folder,
    paths,
    /** What the engine has announced. */
    events,
    visit,
    /** A visitor who has been welcomed. */
    async page(): Promise<Visitor> {
      const visitor = visit();
      await visitor.enter();
      return visitor;
    },
    /** Starts the step `relay` of `BOOK`, which runs until `end`. */
    async begin() {
      const ended = runner.run({ ...runMessage(manifest, 'relay'), by: 'test' });
      const relay = await Relay.in(paths.work);
      const run = runner.cell('relay', 'workstation')!.run!;
      const end = () => relay.end().then(() => ended);
      cleanups.push(end);
      let printed = 0;
      return {
        run,
        end,
        typed: (last: string) => relay.typed(last),
        /** Resolves when the transcript has the bytes. */
        async print(bytes: Buffer | string): Promise<void> {
          printed += Buffer.byteLength(bytes);
          await relay.print(bytes);
          await eventually(() => runner.transcript(run, 0, 0).total >= printed);
        },
      };
    },
    async [Symbol.asyncDispose]() {
      for (const cleanup of cleanups) await cleanup();
      await server.close();
      await runner.close();
      await rm(folder, { recursive: true, force: true, maxRetries: 10 });
    },
  };
}

export type Fixture = Awaited<ReturnType<typeof serverFixture>>;

async function writeSite(parent: string) {
  const folder = join(parent, 'site');
  await mkdir(join(folder, '_astro'), { recursive: true });
  await writeFile(join(folder, 'index.html'), '<!doctype html><title>Book</title><script>hello()</script>');
  await writeFile(join(folder, '_astro', 'a.js'), 'export {}\n');
  await writeFile(join(parent, 'secret.txt'), 'secret\n');
  return { folder, scripts: await siteScripts(folder) };
}
