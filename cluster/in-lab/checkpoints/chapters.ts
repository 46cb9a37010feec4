/**
 * Checkpoints of the lab at the ends of chapters. A run of the book saves them. A run on empty disks begins at the
 * last checkpoint whose inputs haven't changed.
 */

import { hash } from 'node:crypto';
import { dirname, relative } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { KfsError } from '../../../base/errors.ts';
import { madeOf } from '../../../lab/checkpoints/running.ts';
import { type About, CheckpointStore } from '../../../lab/checkpoints/states.ts';
import { Lab, labExists } from '../../../lab/lab.ts';
import { isBlank } from '../../../lab/machine/boot.ts';
import { machinePaths } from '../../../lab/paths.ts';
import { readPlan } from '../../../lab/spec.ts';
import type { Manifest, Route } from '../../../runner/book/manifest.ts';
import { isGood } from '../../../runner/events.ts';
import { Book } from '../../../runner/run/cells/subjects.ts';
import { chosenRoute } from '../../../runner/run/chosen-route.ts';
import type { Selection } from '../../../runner/run/runner.ts';
import { BOOK_FOLDER, type StatePaths, statePaths } from '../../../runner/state.ts';
import { inventory } from '../../pki/inventory.ts';
import { dueFrom } from '../../pki/lifetime.ts';
import type { ClusterRunner } from '../../plan/for-runner.ts';
import { CLUSTER_RULES } from '../../plan/for-runner.ts';
import type { Plan } from '../../plan/plan.ts';
import { openState } from '../../state/open.ts';
import { relocate } from '../../state/relocate.ts';
import { trustRestartedPebble } from '../acme.ts';
import { assertReplaceable } from '../real-keys.ts';
import { holdState, stateWithDisks } from '../state.ts';
import { possibleBeginnings } from './choose.ts';
import { type ChapterEnd, chapterEnds, endsChapter } from './keys.ts';
import { hadOneText } from './one-text.ts';
import { digestOfProgram } from './program.ts';

/** A machine that lost its power, with all that runs on it. */
const START_LIMIT_MS = 10 * 60_000;
/** sshd penalizes a client that reconnects faster (PerSourcePenalties). */
const ASK_AGAIN_MS = 6000;
const FLUSH_LIMIT_MS = 60_000;

export interface CheckpointAbout extends About {
  key: string;
  chapter: string;
  title: string;
  /** The state directory from which it was saved. */
  root: string;
  /** `$KFS_BOOK` at that time. Older versions didn't note it. */
  book: string;
  /** Every check had failed before its step. */
  proven: boolean;
  /** A step was run with another text before: only its own state folder returns to it. */
  patched: boolean;
  /** ISO 8601: when the first of its certificates is due for renewal; empty where there are none. */
  renewBy: string;
}

/** `state`: the checkpoint's name in the store. */
export type SavedEnd = ChapterEnd & { state: string };

export class ChapterCheckpoints {
  readonly #paths: StatePaths;
  readonly #lab: Lab;
  readonly #store: CheckpointStore;
  readonly #proven: boolean;

  /** `proven`: takes and makes only what was run with `--prove`. */
  constructor(paths: StatePaths, proven: boolean, store = new CheckpointStore()) {
    this.#paths = paths;
    this.#lab = new Lab(paths.lab);
    this.#store = store;
    this.#proven = proven;
  }

  /** The last end of a chapter at which the selected steps can begin. */
  async find(manifest: Manifest, plan: Plan, selection: Selection): Promise<SavedEnd | undefined> {
    const ends = possibleBeginnings(manifest, await this.#ends(manifest, plan), selection);
    const usable = (await this.#all()).filter(
      ({ about }) => (about.proven || !this.#proven) && !about.patched && !isOld(about, new Date()),
    );
    for (const end of ends) {
      const state = usable.find(({ about }) => about.key === end.key)?.name;
      if (state !== undefined) return { ...end, state };
    }
    return undefined;
  }

  /** The end of a chapter as it was in this state folder; the one that was used last, if there are several. */
  async endOf(chapter: string): Promise<string | undefined> {
    const all = await this.#all();
    return all.find(({ about }) => about.chapter === chapter && about.root === this.#paths.root)?.name;
  }

  /** Chapters of this state folder whose ends have a checkpoint. */
  async chapters(): Promise<string[]> {
    const own = (await this.#all()).filter(({ about }) => about.root === this.#paths.root);
    return [...new Set(own.map(({ about }) => about.chapter))];
  }

  /** Nothing else may work with the state folder. */
  async restore(name: string): Promise<void> {
    assertReplaceable(this.#paths);
    const from = (await this.#all()).find(one => one.name === name)?.about;
    const owner = holdState(this.#paths);
    try {
      await this.#lab.restoreCheckpoint(name, stateWithDisks(this.#paths), this.#store, async folder => {
        if (from) await this.#relocate(statePaths(folder), from);
      });
    } finally {
      owner?.release();
    }
    openState(this.#paths);
    // The plan of then may have other machines than the lab has now.
    const plan = await readPlan(this.#paths.plan);
    await this.#lab.up({ plan });
    await trustRestartedPebble(this.#paths);
    await Promise.all(
      plan.machines.map(async machine => {
        await this.#lab.power(machine.name, 'on');
        await this.#lab.waitForSsh(machine.name, START_LIMIT_MS);
      }),
    );
  }

  /** The journal stays as it is: it tells of what was done there. */
  async #relocate(prepared: StatePaths, { root, book = BOOK_FOLDER }: CheckpointAbout): Promise<void> {
    const history = dirname(prepared.journal);
    const paths = stateWithDisks(prepared).filter(path => path !== history);
    await relocate(paths, { [book]: BOOK_FOLDER, [root]: this.#paths.root });
  }

  /** Saves a checkpoint if `step` is the last of a chapter, everything up to it is done, and nothing after it was begun. */
  async save(
    runner: ClusterRunner,
    step: string,
    signal?: AbortSignal,
    begin?: (end: ChapterEnd) => void,
  ): Promise<ChapterEnd | undefined> {
    const [manifest, plan] = [runner.manifest(), runner.plan()];
    if (!plan) return undefined;
    const book = new Book(manifest, plan, CLUSTER_RULES);
    // A route's ends have keys of their own, so no run of the whole book begins there.
    const way = [manifest, ...alongRoute(manifest, chosenRoute(manifest, this.#paths))].find(
      one => endsChapter(one, book, step) && isWhole(runner, step, one),
    );
    if (!way || !(await this.isFor(plan, 'begun'))) return undefined;
    const end = (await this.#ends(way, plan)).find(one => one.step === step)!;
    begin?.(end);
    const { root } = this.#paths;
    const patched = !hadOneText(this.#paths, manifest);
    const renewBy = firstDue(this.#paths.pki);
    const proven = this.#proven && !patched;
    const about: CheckpointAbout = { ...end, root, book: BOOK_FOLDER, proven, patched, renewBy };
    for (const { name } of plan.machines) await runner.machine(name).capture('sync', {}, FLUSH_LIMIT_MS);
    const copied = stateWithDisks(this.#paths).map(path => relative(root, path));
    const name = hash('sha256', `${end.key} ${about.proven ? 'proven' : root}`).slice(0, 32);
    await this.#lab.saveCheckpoint(name, about, { copied, linked: ['mirror'] }, this.#store, signal);
    if (isWhole(runner, step, way)) return end;
    // On the page, a reader may have begun the next step meanwhile.
    await this.#store.remove(name);
    return undefined;
  }

  /** Whether all machines of the plan are the lab's, and their disks are empty, or not. */
  async isFor({ machines }: Plan, disks: 'untouched' | 'begun'): Promise<boolean> {
    if (!labExists(this.#paths.lab) || machines.some(({ power }) => power !== 'lab')) return false;
    const first = machines.map(({ name }) => machinePaths(this.#lab.paths, name).disk(0));
    const blank = await Promise.all(first.map(disk => isBlank(disk).catch(() => false)));
    return disks === 'untouched' ? blank.every(Boolean) : !blank.every(Boolean);
  }

  async #ends(manifest: Manifest, plan: Plan): Promise<ChapterEnd[]> {
    const machines = (await madeOf(this.#lab.paths)) + digestOfProgram(['lab/keeper/keeper.ts']);
    return chapterEnds(manifest, plan, this.#paths, machines);
  }

  async #all(): Promise<{ name: string; about: CheckpointAbout }[]> {
    return (await this.#store.list()) as { name: string; about: CheckpointAbout }[];
  }
}

/** A new run would begin with certificates that end soon, or have ended; `kfs lab back` still accepts it. */
const isOld = ({ renewBy }: CheckpointAbout, now: Date): boolean =>
  Boolean(renewBy) && renewBy < now.toISOString();

function firstDue(pki: string): string {
  const dates = inventory(pki)
    .filter(({ problem }) => !problem)
    .map(({ notBefore, notAfter }) => dueFrom(new Date(notBefore), new Date(notAfter)).toISOString());
  return dates.sort()[0] ?? '';
}

/** The book whose chapters list only the route's steps. Nobody reads along on the lab's route, so nobody goes back. */
export function alongRoute(manifest: Manifest, route: Route | undefined): Manifest[] {
  if (!route || route.lab) return [];
  const own = (ids: string[]) => ids.filter(id => route.steps.includes(id));
  return [{ ...manifest, chapters: manifest.chapters.map(one => ({ ...one, steps: own(one.steps) })) }];
}

/** A step with `asked`, `unless`, or `undoes` isn't part of every run, so it counts only once it has run. */
export function isWhole(
  runner: Pick<ClusterRunner, 'manifest' | 'cells'>,
  step: string,
  way?: Manifest,
): boolean {
  const { steps } = runner.manifest();
  const listed = way && new Set(way.chapters.flatMap(chapter => chapter.steps));
  const optional = new Set(
    steps.flatMap(({ id, asked, unless, undoes }) =>
      asked || unless || undoes || listed?.has(id) === false ? [id] : [],
    ),
  );
  const cells = runner.cells().filter(cell => !optional.has(cell.step) || cell.run !== undefined);
  const next = cells.findLastIndex(cell => cell.step === step) + 1;
  return (
    next > 0 &&
    cells.slice(0, next).every(({ status }) => status === 'done') &&
    cells.slice(next).every(({ status }) => status === 'todo')
  );
}

/** Resolves when every check of the chapter holds again: what was cut off takes its time to come back. */
export async function holdsAgain(
  runner: ClusterRunner,
  { chapter, title }: Pick<ChapterEnd, 'chapter' | 'title'>,
): Promise<void> {
  for (const deadline = Date.now() + START_LIMIT_MS; ; await sleep(ASK_AGAIN_MS)) {
    const results = await runner.series({ what: [chapter] }, { by: 'cli', mode: 'check' });
    const wrong = results.find(({ outcome }) => !isGood(outcome));
    if (!wrong) return;
    if (Date.now() < deadline) continue;
    throw new KfsError(
      'lab-failed',
      `the restored lab differs from the lab at the end of ${title}: ${wrong.step}: ${wrong.reason}`,
      {
        next: 'run everything from empty disks: kfs lab down --erase, kfs lab up --no-power, kfs run --fresh',
      },
    );
  }
}
