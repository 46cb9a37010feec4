import { formatError } from '../../../base/errors.ts';
import { machineNamed } from '../../../runner/machine/named.ts';
import { type CellRef, keyOf } from '../../../runner/run/cells/subjects.ts';
import type { Selection } from '../../../runner/run/runner.ts';
import {
  inRounds,
  type Obstacle,
  obstacleIn,
  obstacleInWords,
  type Round,
} from '../../../runner/run/series/rounds.ts';
import type { StatePaths } from '../../../runner/state.ts';
import { Armings } from '../../install/arming.ts';
import { adviceOnBackup } from '../../pki/unsaved.ts';
import type { ClusterRunner } from '../../plan/for-runner.ts';
import { whereKeysAllow } from '../backup/keys.ts';
import { Absent } from './absent.ts';
import type { Reach } from './answering.ts';
import { Arrivals } from './arrivals.ts';
import { makeConfigs } from './configs.ts';
import { duplicateRequest } from './duplicate-request.ts';
import { Postponed } from './postponed.ts';
import { Setbacks } from './setbacks.ts';
import { type Waiting, waitingMachines } from './waiting.ts';

export interface NewcomersOptions {
  paths: StatePaths;
  /** Runs a selection and shows it. `destroy`: machines whose disks may be used. After `signal`, no further step begins. */
  run(
    runner: ClusterRunner,
    selection: Selection,
    title: string,
    options: { destroy: string[]; signal: AbortSignal },
  ): Promise<Round>;
  tell(line: string): void;
  /** Aborted when the program ends. The next one goes on with the machines at once. */
  signal?: AbortSignal;
  /** Another way to ask whether a machine answers. */
  reach?: Reach;
}

export class Newcomers {
  readonly #options: NewcomersOptions;
  readonly #arrivals: Arrivals;
  readonly #absent: Absent;
  readonly #setbacks: Setbacks;
  #preparing: Promise<void> | undefined;
  #finishing: Promise<void> | undefined;

  constructor(options: NewcomersOptions) {
    this.#options = options;
    const { paths, tell, reach = name => machineNamed(name, paths) } = options;
    this.#arrivals = new Arrivals(reach);
    this.#absent = new Absent(new Postponed(paths.install), reach, tell);
    this.#setbacks = new Setbacks(paths.install);
  }

  get busy(): boolean {
    return this.#preparing !== undefined || this.#finishing !== undefined;
  }

  /** What can begin now; asks the machines, and needs no runner for that. */
  async due({ unprepared, installed, behind }: Waiting): Promise<Waiting> {
    const isFree = this.#finishing === undefined;
    return {
      unprepared: this.#preparing ? [] : this.#setbacks.due(unprepared),
      installed: isFree ? await this.#arrivals.ready(this.#setbacks.due(installed)) : [],
      behind: isFree ? await this.#absent.back(this.#setbacks.due(behind)) : [],
    };
  }

  begin(runner: ClusterRunner, { unprepared, installed, behind }: Waiting): void {
    const { signal, tell } = this.#options;
    if (signal?.aborted) return;
    const report = (error: unknown) => tell(formatError(error));
    // Configs don't wait for other machines to join, because a machine is waiting for each.
    if (unprepared.length > 0)
      this.#preparing ??= this.#attempt(runner, unprepared, 'get a config', () =>
        makeConfigs(runner, unprepared, signal),
      )
        .catch(report)
        .finally(() => {
          this.#preparing = undefined;
        });
    if (installed.length + behind.length > 0)
      this.#finishing ??= this.#attempt(runner, behind, 'catch up', () => this.#catchUp(runner, behind))
        .then(() => this.#attempt(runner, installed, 'join', () => this.#join(runner, installed)))
        .catch(report)
        .finally(() => {
          this.#finishing = undefined;
        });
  }

  /** Resolves when nothing is at work any more. */
  async settled(): Promise<void> {
    await Promise.allSettled([this.#preparing, this.#finishing]);
  }

  /** Whatever keeps the work from its end is told and recorded, and delays the next try. */
  async #attempt(
    runner: ClusterRunner,
    names: string[],
    goal: string,
    work: () => Promise<Obstacle | undefined>,
  ): Promise<void> {
    const { signal, tell } = this.#options;
    if (names.length === 0 || signal?.aborted) return;
    // A machine that has got past the step is no longer stuck, although it may need many minutes more.
    const unsubscribe = runner.subscribe((event, now) => {
      if (event.type === 'run.finished' && now?.status === 'done')
        this.#setbacks.forget(
          ({ machine, cell }) => names.includes(machine) && cell !== undefined && keyOf(cell) === keyOf(now),
        );
    });
    const obstacle = await work()
      .catch((error): Obstacle => ({ kind: 'failed', reason: formatError(error) }))
      .finally(unsubscribe);
    if (!obstacle) return this.#setbacks.forget(({ machine }) => names.includes(machine));
    if (signal?.aborted) return;
    const pause = this.#setbacks.add(names, obstacle);
    const next = {
      failed: `The next try is in ${Math.round(pause / 1000)} s.`,
      stuck: "Waiting won't change that.",
      stopped: 'To continue: kfs install join',
    }[obstacle.kind];
    tell(`${names.join(', ')} couldn't ${goal} yet. ${next}\n  ${obstacleInWords(obstacle)}`);
  }

  async #catchUp(runner: ClusterRunner, names: string[]): Promise<Obstacle | undefined> {
    if (!(await this.#absent.areBehind(runner, names))) return undefined;
    const off = await this.#absent.off(othersThan(runner, names));
    const obstacle = await this.#rounds(runner, [], off, `back: ${names.join(', ')}`);
    if (!obstacle) await this.#absent.caughtUp(names);
    return obstacle;
  }

  async #join(runner: ClusterRunner, names: string[]): Promise<Obstacle | undefined> {
    const { paths, tell } = this.#options;
    const title = names.length > 1 ? `new machines: ${names.join(', ')}` : `new machine: ${names[0]}`;
    const { cells } = runner.joining(names);
    const off = await this.#absent.excuse(othersThan(runner, names), cells);
    const obstacle =
      (await checkInstalled(runner, names, cells)) ?? (await this.#rounds(runner, names, off, title));
    if (obstacle) return obstacle;
    for (const name of names) await new Armings(paths.install).joined(name);
    tell(`${names.join(', ')} ${names.length > 1 ? 'have' : 'has'} joined the cluster`);
    const advice = adviceOnBackup(paths);
    if (advice) tell(advice);
    return undefined;
  }

  /** Other machines that haven't finished joining are left alone, like those that are off. */
  async #rounds(
    runner: ClusterRunner,
    names: string[],
    off: string[],
    title: string,
  ): Promise<Obstacle | undefined> {
    const { paths, run } = this.#options;
    const { installed } = await waitingMachines(paths, runner.plan());
    const absent = [...off, ...installed.filter(name => !names.includes(name))];
    const halt = new AbortController();
    let duplicate: Obstacle | undefined;
    const lookForDuplicate = async () => {
      duplicate ??= await duplicateRequest(paths.install, names);
      if (duplicate) halt.abort();
    };
    const round = async (cells: CellRef[]): Promise<Round> => {
      await lookForDuplicate();
      if (duplicate) return { results: [], stopped: true };
      return run(runner, { what: [], cells }, title, { destroy: names, signal: halt.signal });
    };
    // The real machine may ask minutes after the stranger, so each step is followed by another look.
    const unsubscribe = runner.subscribe(({ type }) =>
      type === 'run.finished' ? lookForDuplicate() : undefined,
    );
    const left = () => whereKeysAllow(runner.joining(names, absent), paths);
    const obstacle = await inRounds(runner, left, round, absent).finally(unsubscribe);
    return duplicate ?? obstacle;
  }
}

const othersThan = (runner: ClusterRunner, names: string[]): string[] =>
  runner.plan()?.machines.flatMap(({ name }) => (names.includes(name) ? [] : [name])) ?? [];

/**
 * An installation is a person's work in the book. Here it is over, and only looked at. The runner then also notices if
 * the machine was there before and has a new disk, so that nothing is done on it any more.
 */
async function checkInstalled(
  runner: ClusterRunner,
  names: string[],
  left: CellRef[],
): Promise<Obstacle | undefined> {
  const byHand = new Set(
    runner
      .manifest()
      .steps.flatMap(({ id, kind, handsMs }) => (kind === 'event' || handsMs === undefined ? [] : [id])),
  );
  const done = runner.cells().filter(({ subject, status }) => names.includes(subject) && status !== 'todo');
  const installations = [...done, ...left]
    .filter(({ step }) => byHand.has(step))
    .map(({ step, subject }) => ({ step, subject }));
  if (installations.length === 0) return undefined;
  const selection = { what: [], cells: installations };
  const results = await runner.series(selection, { by: 'join', mode: 'check', all: true, unattended: true });
  return obstacleIn({ results, stopped: false });
}
