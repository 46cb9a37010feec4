/** A runner in a directory of its own, over real supervisors, and what it announced. */

import { EventEmitter, once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { TestContext } from 'node:test';
import { KfsError } from '../../../base/errors.ts';
import type { Manifest } from '../../book/manifest.ts';
import type { RunEvent } from '../../events.ts';
import { localMachine } from '../../machine/local.ts';
import type { Facts, Machine } from '../../machine/machine.ts';
import type { Plan } from '../../plan.ts';
import type { PlanRules } from '../../plan-rules.ts';
import { type StatePaths, statePaths } from '../../state.ts';
import { createRunner, type RunnerOptions } from '../engine.ts';
import type { Runner, RunRequest, RunResult, Selection, SeriesOptions } from '../runner.ts';
import { testBook, type Words } from './book.ts';
import type { TestPlan } from './plan.ts';
import { TEST_RULES } from './plan.ts';

export interface RunnerFixture<P extends Plan = Plan> {
  runner: Runner<P>;
  paths: StatePaths;
  events: RunEvent[];
  /** Runs a step of the runner's book as the page would. */
  run(step: string, subject?: string, more?: Partial<RunRequest>): Promise<RunResult>;
  /** Runs the whole book, unless the selection says otherwise. */
  series(selection?: Partial<Selection>, options?: Partial<SeriesOptions>): Promise<RunResult[]>;
  /** Resolves with the next event for which `wanted` holds, or the first that was already there. */
  event<T extends RunEvent['type']>(type: T, wanted?: (event: EventOf<T>) => boolean): Promise<EventOf<T>>;
  /** The events of this type so far. */
  all<T extends RunEvent['type']>(type: T): EventOf<T>[];
  status(step: string, subject?: string): string | undefined;
  /** Creates a file in the directory where the steps of a host run. */
  touch(file: string, host?: string): void;
  /** Gives the book's only chapter these steps. */
  rewrite(words: Words): void;
  /** Ends this runner and opens another one in the same directory. */
  reopen(more?: Partial<RunnerOptions<P>>): Promise<RunnerFixture<P>>;
}

type EventOf<T> = Extract<RunEvent, { type: T }>;

/** A temporary state directory, removed after the test. */
export function stateDir(t: TestContext): StatePaths {
  const dir = mkdtempSync(join(tmpdir(), 'kfs-run-'));
  t.after(async () => {
    for (const close of closers.get(dir) ?? []) await close();
    rmSync(dir, { recursive: true, force: true, maxRetries: 10 });
  });
  return statePaths(dir);
}

/** What must end before a state directory is removed. */
const closers = new Map<string, (() => Promise<void>)[]>();

/** A machine that is a supervisor of its own on this host: its own spool, its own lock. */
export const sideMachine = (paths: StatePaths, name: string): Machine =>
  localMachine(name, {
    spool: join(paths.root, 'side', name, 'spool'),
    workdir: join(paths.root, 'side', name),
  });

export interface FixtureOptions<P extends Plan> extends Partial<RunnerOptions<P>> {
  manifest: Manifest;
  /** What the test makes of each machine of the plan. */
  adapt?(machine: Machine): Machine;
}

export const openFixture = (t: TestContext, options: FixtureOptions<TestPlan>) =>
  openFixtureWith(t, TEST_RULES, options);

/** For a book of one chapter. */
export const openSteps = (t: TestContext, words: Words, options?: Partial<FixtureOptions<TestPlan>>) =>
  openFixture(t, { manifest: testBook({ a: words }), ...options });

export async function openFixtureWith<P extends Plan>(
  t: TestContext,
  rules: PlanRules<P>,
  options: FixtureOptions<P>,
): Promise<RunnerFixture<P>> {
  const paths = options.paths ?? stateDir(t);
  const { adapt = machine => machine } = options;
  const usual = (name: string) => (name === 'workstation' ? null : adapt(sideMachine(paths, name)));
  const runner = await createRunner({ rules, plan: null, machines: usual, ...options, paths });
  closers.set(paths.root, [...(closers.get(paths.root) ?? []), () => runner.close()]);
  const events: RunEvent[] = [];
  const news = new EventEmitter();
  runner.subscribe(event => void news.emit('event', events.push(event)));
  const all = <T>(type: T) => events.filter(event => event.type === type) as EventOf<T>[];
  return {
    runner,
    paths,
    events,
    all,
    run(step, subject = 'workstation', more = {}) {
      const digest = runner.manifest().steps.find(({ id }) => id === step)?.digest ?? '';
      return runner.run({ step, subject, digest, mode: 'run', by: 'test', ...more });
    },
    series: (selection, more) =>
      runner.series({ what: [], ...selection }, { by: 'test', mode: 'run', ...more }),
    async event(type, wanted = () => true) {
      while (!all(type).some(wanted)) await once(news, 'event');
      return all(type).find(wanted)!;
    },
    touch: (file, host) => writeFileSync(join(host ? join(paths.root, 'side', host) : paths.work, file), ''),
    rewrite: words => runner.setManifest(testBook({ a: words })),
    status: (step, subject = 'workstation') => runner.cell(step, subject)?.status,
    reopen: async more => {
      await runner.close();
      return openFixtureWith(t, rules, { ...options, paths, ...more });
    },
  };
}

/** Each result as `STEP OUTCOME`. */
export const said = (results: RunResult[]): string[] =>
  results.map(({ step, outcome }) => `${step} ${outcome}`);

/** Each result as `STEP SUBJECT OUTCOME`. */
export const saidWhere = (results: RunResult[]): string[] =>
  results.map(({ step, subject, outcome }) => `${step} ${subject} ${outcome}`);

/** The machine says these facts about itself instead, because a test can neither boot nor install it. */
export function withFacts(machine: Machine, facts: () => Partial<Facts>): Machine {
  const own = machine.facts.bind(machine);
  return Object.assign(machine, {
    facts: async (signal?: AbortSignal) => ({ ...(await own(signal)), ...facts() }),
  });
}

/** Facts for `withFacts`. A machine without an id is off. */
export function identified(machineId: string | undefined): Partial<Facts> {
  if (machineId === undefined) throw new KfsError('machine-unreachable', "the machine doesn't respond");
  return { machineId };
}

/** Lines of a file in the directory where steps of the workstation run; none while it is not there. */
export function linesOf(fixture: Pick<RunnerFixture, 'paths'>, file: string): string[] {
  const path = join(fixture.paths.work, file);
  return existsSync(path) ? readFileSync(path, 'utf8').trimEnd().split('\n') : [];
}

/** What a run has printed so far. */
export const outputOf = (fixture: Pick<RunnerFixture, 'runner'>, run: string): string =>
  Buffer.from(fixture.runner.transcript(run).bytes).toString();
