import { formatError } from '../../../base/errors.ts';
import { isGood } from '../../events.ts';
import { Armings } from '../../install/arming.ts';
import { machineNamed } from '../../machine/named.ts';
import { adviceOnBackup } from '../../pki/unsaved.ts';
import { inRounds } from '../../run/rounds.ts';
import type { Runner, Selection } from '../../run/runner.ts';
import { type CellRef, keyOf } from '../../run/subjects.ts';
import type { StatePaths } from '../../state.ts';
import { Absent } from './absent.ts';
import type { Reach } from './answering.ts';
import { Arrivals } from './arrivals.ts';
import { makeConfigs } from './configs.ts';
import { Postponed } from './postponed.ts';
import { Retries } from './retries.ts';
import type { Waiting } from './waiting.ts';

export interface NewcomersOptions {
  paths: StatePaths;
  /** Runs a selection and shows it; resolves with whether all went well. `destroy`: machines whose disks may be used. */
  run(runner: Runner, selection: Selection, title: string, destroy: string[]): Promise<boolean>;
  tell(line: string): void;
  /** Another way to ask whether a machine answers. */
  reach?: Reach;
}

export class Newcomers {
  readonly #options: NewcomersOptions;
  readonly #arrivals: Arrivals;
  readonly #absent: Absent;
  readonly #folder: string;
  readonly #retries = new Retries();
  #preparing: Promise<void> | undefined;
  #finishing: Promise<void> | undefined;

  constructor(options: NewcomersOptions) {
    this.#options = options;
    const { paths, tell, reach = name => machineNamed(name, paths) } = options;
    this.#folder = paths.install;
    this.#arrivals = new Arrivals(reach);
    this.#absent = new Absent(new Postponed(this.#folder), reach, tell);
  }

  get busy(): boolean {
    return this.#preparing !== undefined || this.#finishing !== undefined;
  }

  /** What can begin now; asks the machines, and needs no runner for that. */
  async due({ unprepared, installed, behind }: Waiting): Promise<Waiting> {
    const isFree = this.#finishing === undefined;
    return {
      unprepared: this.#preparing ? [] : unprepared,
      installed: isFree && !this.#retries.mustWait ? await this.#arrivals.ready(installed) : [],
      behind: isFree ? await this.#absent.back(behind) : [],
    };
  }

  begin(runner: Runner, { unprepared, installed, behind }: Waiting): void {
    if (unprepared.length > 0)
      // Beside what else runs: a machine stands there and waits. What fails is tried again at the next look.
      this.#preparing ??= makeConfigs(runner, unprepared)
        .catch(() => {})
        .finally(() => {
          this.#preparing = undefined;
        });
    if (installed.length + behind.length > 0)
      this.#finishing ??= this.#work(runner, behind, installed)
        .catch(error => this.#options.tell(`${formatError(error)}\n${this.#retries.failed('')}`))
        .finally(() => {
          this.#finishing = undefined;
        });
  }

  /** Resolves when nothing is at work any more. */
  async settled(): Promise<void> {
    await Promise.allSettled([this.#preparing, this.#finishing]);
  }

  async #work(runner: Runner, behind: string[], installed: string[]): Promise<void> {
    if (behind.length > 0)
      await this.#absent.catchUp(runner, behind, this.#running(runner, `back: ${behind.join(', ')}`, []));
    if (installed.length > 0) await this.#finish(runner, installed);
  }

  #running(runner: Runner, title: string, destroy: string[]): (cells: CellRef[]) => Promise<boolean> {
    return cells => this.#options.run(runner, { what: [], cells }, title, destroy).catch(() => false);
  }

  async #finish(runner: Runner, names: string[]): Promise<void> {
    const { paths, tell } = this.#options;
    const title = names.length > 1 ? `new machines: ${names.join(', ')}` : `new machine: ${names[0]}`;
    const left = runner.joining(names);
    const atFirst = left();
    const others = runner.plan()?.machines.flatMap(({ name }) => (names.includes(name) ? [] : [name])) ?? [];
    const off = await this.#absent.excuse(others, atFirst);
    const outdated = staleBefore(runner, atFirst, off);
    const good =
      (await areInstalled(runner, names, atFirst)) &&
      (await inRounds(() => left(off), this.#running(runner, title, names)));
    if (good) {
      for (const name of names) await new Armings(this.#folder).joined(name);
      tell(`${names.join(', ')} ${names.length > 1 ? 'have' : 'has'} joined the cluster`);
      const advice = adviceOnBackup(paths);
      if (advice) tell(advice);
      return;
    }
    tell(`${names.join(', ')} couldn't join yet. ${this.#retries.failed(title)}`);
    if (outdated > 0)
      tell(
        `The cluster isn't up to date: ${outdated} finished ${outdated > 1 ? 'steps are' : 'step is'} stale, and steps for new machines may need them. Run them first: \`kfs run --stale\``,
      );
  }
}

/** How many steps were stale before there were new machines, because of a newer edition of the book, for example. */
function staleBefore(runner: Runner, left: CellRef[], off: string[]): number {
  const isLeft = new Set(left.map(keyOf));
  const gates = new Set(runner.manifest().steps.flatMap(({ id, kind }) => (kind === 'gate' ? [id] : [])));
  return runner
    .cells()
    .filter(({ step, subject }) => !gates.has(step) && !off.includes(subject))
    .filter(cell => cell.status === 'stale' && !isLeft.has(keyOf(cell))).length;
}

/**
 * An installation is a person's work in the book. Here it is over, and only looked at. The runner then also notices if
 * the machine was there before and has a new disk, so that nothing is done on it any more.
 */
async function areInstalled(runner: Runner, names: string[], left: CellRef[]): Promise<boolean> {
  const byHand = new Set(
    runner
      .manifest()
      .steps.flatMap(({ id, kind, handsMs }) => (kind === 'event' || handsMs === undefined ? [] : [id])),
  );
  const done = runner.cells().filter(({ subject, status }) => names.includes(subject) && status === 'done');
  const installations = [...done, ...left]
    .filter(({ step }) => byHand.has(step))
    .map(({ step, subject }) => ({ step, subject }));
  if (installations.length === 0) return true;
  const selection = { what: [], cells: installations };
  const results = await runner.series(selection, { by: 'join', mode: 'check', all: true, unattended: true });
  return results.every(({ outcome }) => isGood(outcome));
}
