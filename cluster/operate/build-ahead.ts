/**
 * On a route whose chapters build their own software, the next builds run in the background. They only fill the cache.
 * A chapter's step then takes over, so the reader sees its progress and its errors.
 */
import { join } from 'node:path';
import { execa } from 'execa';
import type { Route, Step } from '../../runner/book/manifest.ts';
import type { Cell } from '../../runner/events.ts';
import { ofLab } from '../../runner/plan.ts';
import { chosenRoute } from '../../runner/run/chosen-route.ts';
import type { Runner } from '../../runner/run/runner.ts';
import { CHECKOUT, type StatePaths } from '../../runner/state.ts';

/** Builds these components into the cache. It resolves with whether that worked, and ends when the signal aborts. */
export type Build = (components: string[], signal: AbortSignal) => Promise<boolean>;

type Watched = Pick<Runner, 'manifest' | 'plan' | 'cells' | 'subscribe'>;

const componentsOf = ({ text }: Step): string[] =>
  /^kfs software build (.+)/m.exec(text)?.[1]?.split(' ') ?? [];

/**
 * For each step that is still to come, its components. Empty while one runs. A reader decides to build by running the
 * first one. A lab that follows its own route doesn't wait for that, and builds while its machine is installed.
 */
function buildsToCome(runner: Watched, route: Route): string[][] {
  const parts = runner.manifest().steps.filter(({ id, unless }) => unless && route.steps.includes(id));
  const cells = runner.cells();
  const is = (status: Cell['status']) => (step: Step) =>
    cells.some(cell => cell.step === step.id && cell.status === status);
  const isWanted = (route.lab && ofLab(runner.plan())) || parts.some(is('done'));
  return isWanted && !parts.some(is('running')) ? parts.filter(is('todo')).map(componentsOf) : [];
}

export function buildAhead(runner: Watched, paths: StatePaths, build: Build = inBackground(paths)): void {
  let building: AbortController | undefined;
  let isChecking = false;
  runner.subscribe(event => {
    if (event.type === 'run.started') {
      isChecking = event.mode === 'check';
      if (!runner.manifest().steps.some(({ id, unless }) => unless && id === event.step)) return;
      building?.abort();
      building = undefined;
    } else if (event.type === 'run.finished' && !building && !isChecking) {
      const route = chosenRoute(runner.manifest(), paths);
      const builds = route ? buildsToCome(runner, route) : [];
      if (builds.length === 0) return;
      building = new AbortController();
      void inOrder(builds, build, building.signal);
    }
  });
}

async function inOrder(builds: string[][], build: Build, signal: AbortSignal): Promise<void> {
  for (const components of builds) if (signal.aborted || !(await build(components, signal))) return;
}

/** The child doesn't keep this process alive, and ends with it. */
const inBackground =
  ({ root, plan }: StatePaths): Build =>
  async (components, cancelSignal) => {
    const words = ['--state', root, '--plan', plan, 'software', 'build', '--no-mirror', ...components];
    const child = execa(join(CHECKOUT, 'kfs'), words, { stdio: 'ignore', reject: false, cancelSignal });
    child.nodeChildProcess.unref();
    return !(await child).failed;
  };
