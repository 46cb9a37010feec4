/** From the command to the running server, and to its end. */

import { join } from 'node:path';
import { formatError, KfsError } from '../../../base/errors.ts';
import { onInterrupt } from '../../../base/interrupt.ts';
import { openRunner } from '../../../cluster/operate/open.ts';
import { compileBook } from '../../../runner/book/compile.ts';
import type { Plan } from '../../../runner/plan.ts';
import { startRenderer } from '../../../runner/publish/start-renderer.ts';
import type { Runner } from '../../../runner/run/runner.ts';
import {
  answers,
  readAddress,
  removeAddress,
  type ServerAddress,
  writeAddress,
} from '../../../runner/server/address-file.ts';
import { serveCommands } from '../../../runner/server/commands.ts';
import type { Hub } from '../../../runner/server/hub.ts';
import { LiveSite } from '../../../runner/server/live-site.ts';
import { hasDisplay, openBrowser } from '../../../runner/server/open-browser.ts';
import {
  assertPortFree,
  type RunningServer,
  type ServerOptions,
  startServer,
} from '../../../runner/server/server.ts';
import { readSources } from '../../../runner/server/site-sources.ts';
import { planChanged, watchBookAndPlan } from '../../../runner/server/watch.ts';
import { BOOK_FOLDER, CHECKOUT } from '../../../runner/state.ts';
import { docsFolder, type Globals, paint } from '../../context.ts';
import { isOfCluster, openBook, rulesOf } from '../../open-book.ts';
import { tellDue } from '../../terminal/due.ts';
import { printResult } from '../../terminal/result.ts';
import { servedCluster } from './cluster.ts';
import { type StartOptions, USUAL_PORT } from './options.ts';

/** Serves until a signal comes; points to the runner that works in this state directory already. */
export async function start(at: Globals, options: StartOptions): Promise<void> {
  const { port } = options;
  const running = await runningAt(at.paths.server);
  if (running) return pointTo(running, at, options);
  if (port) await assertPortFree(port);
  let hub: Hub | undefined;
  const site = liveSite(at, message => hub?.announceSite({ state: 'failed', message }));
  const { runner, planProblem, cluster, server } = await openAndServe(at, options, site).catch(
    async error => {
      await site.close();
      throw error;
    },
  );
  hub = server.hub;
  hub.planProblem = planProblem;
  const noCommands = await takeCommands(at, server);
  writeAddress(at.paths.server, { pid: process.pid, url: server.url, book: nameOf(at.book) });
  const unwatch = watch(at, server, site);
  void runner.resume();
  tell(server.url, at, options);
  cluster?.begin(server.hub);
  const signal = await new Promise(done => onInterrupt(done, ['SIGINT', 'SIGTERM', 'SIGHUP']));
  noCommands();
  unwatch();
  removeAddress(at.paths.server);
  const unfinished = (await cluster?.end()) ?? '';
  if (!at.json) process.stderr.write(`\n${goodbye(runner)}${unfinished}\n`);
  await server.close();
  await Promise.all([runner.close(), site.close()]);
  // A page that is still closing is not waited for.
  process.exit(signal === 'SIGHUP' ? 129 : 0);
}

/** A plan that is wrong is no reason to stay away: the page is where it can be corrected. Nothing runs on it. */
async function open(at: Globals): Promise<{ runner: Runner; planProblem?: string }> {
  try {
    return { runner: await openBook(at) };
  } catch (error) {
    if (!(error instanceof KfsError) || error.code !== 'plan-invalid') throw error;
    return { runner: await openRunner(at, null), planProblem: formatError(error) };
  }
}

/** Astro runs in a process of its own, so it starts while the book is opened. */
async function openAndServe(at: Globals, options: StartOptions, site: LiveSite) {
  const shown = site.show(readSources(placesOf(at)), () => {
    if (!at.json) process.stderr.write('kfs: building the pages, because something has changed\n');
  });
  const { runner, planProblem } = await open(at);
  try {
    const cluster = isOfCluster(runner) ? servedCluster(at, options, runner) : undefined;
    await shown;
    const served = { runner, further: cluster?.services, paths: at.paths, pages: site.serve };
    return { runner, planProblem, cluster, server: await serve(served, options.port) };
  } catch (error) {
    await runner.close();
    throw error;
  }
}

async function serve(
  options: Omit<ServerOptions<Plan>, 'port'>,
  port: number | undefined,
): Promise<RunningServer> {
  if (port !== undefined) return startServer({ ...options, port });
  try {
    return await startServer({ ...options, port: USUAL_PORT });
  } catch (error) {
    if (error instanceof KfsError && error.code === 'usage') return startServer({ ...options, port: 0 });
    throw error;
  }
}

const placesOf = ({ book }: Globals) => ({ checkout: CHECKOUT, book });

const liveSite = (at: Globals, tell: (message: string) => void) =>
  new LiveSite({
    ...{ ...placesOf(at), docs: docsFolder(at.book), cache: join(at.paths.root, 'site') },
    startRenderer: signal => startRenderer(at.book, signal),
    onProblem(error) {
      process.stderr.write(`kfs: ${formatError(error)}\n`);
      tell(formatError(error));
    },
  });

function watch(at: Globals, { hub }: RunningServer, site: LiveSite): () => void {
  const loadPlan = () => rulesOf(at).load(at.paths);
  return watchBookAndPlan({ ...placesOf(at), hub, site, planFile: at.paths.plan, loadPlan });
}

/** Some file systems have no sockets. The page works there, too. */
function takeCommands(at: Globals, { hub }: RunningServer): Promise<() => void> {
  const refresh = async (book?: string) => {
    planChanged({ hub, loadPlan: () => rulesOf(at).load(at.paths) });
    if (book === undefined || book === hub.runner.manifest().digest) return;
    hub.runner.setManifest(await compileBook(at.book));
    hub.announceBook();
  };
  return serveCommands(hub, at.paths, refresh).catch((error: Error) => {
    process.stderr.write(`kfs: \`kfs run\` won't work while this runner runs: ${error.message}\n`);
    return () => {};
  });
}

/** This book's own name is the same for every version of it that is installed. */
const nameOf = (book: string): string => (book === CHECKOUT ? BOOK_FOLDER : book);

/** The runner that works in this state directory already. */
async function runningAt(file: string): Promise<ServerAddress | undefined> {
  const address = readAddress(file);
  return address && (await answers(address)) ? address : undefined;
}

function pointTo(running: ServerAddress, at: Globals, options: StartOptions): void {
  if (running.book !== nameOf(at.book)) {
    throw new KfsError(
      'state-busy',
      `a runner for another book (${running.book}) is using the state directory ${at.paths.root}`,
      {
        next: `end that runner (kill ${running.pid}), or use another directory with --state`,
      },
    );
  }
  const { url, pid } = running;
  const text = `The runner is already running as process ${pid}:\n\n  ${paint('cyan', url)}\n\n`;
  printResult(at, { url, pid, running: true }, text);
  if (options.open && hasDisplay()) openBrowser(running.url, at.paths.root);
}

function tell(url: string, at: Globals, options: StartOptions): void {
  const { root } = at.paths;
  printResult(at, { url, pid: process.pid, state: root }, [
    `\n  ${paint('bold', 'The book and its runner:')} ${paint('cyan', url)}\n`,
    `  Your ${at.isRunbook ? 'progress is' : 'plan, keys, and progress are'} in ${root}.`,
    '  Ctrl-C ends the runner. Running steps continue.\n\n',
  ]);
  tellDue(at);
  if (options.open && hasDisplay()) openBrowser(url, root);
}

function goodbye(runner: Runner): string {
  const running = runner.cells().filter(({ status }) => status === 'running');
  if (running.length === 0) return 'kfs: the runner has ended.';
  const steps = running.map(({ step, subject }) => `${step} on ${subject}`).join(', ');
  return `kfs: the runner has ended. Still running: ${steps}. The next start shows the result.`;
}
