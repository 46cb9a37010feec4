/**
 * The state of every cell, from events, book, plan and values. Pure, and the only place that decides it.
 *
 * Stale is a step that was proven with another digest, with another value of a variable it uses, or on top of
 * something stale; and one that stands on a step that was run again, since, with another text or other values
 * (or because of such a change beneath it). Running a step again as it was changes nothing for what stands on
 * it, and so does a first run: a machine that is installed anew starts over and nothing else does.
 * Gates and shows build nothing and an event has happened, so that only their own text and values make those
 * stale; and a gate never makes stale what comes after it. Nor does a step whose list of machines has got longer:
 * it is stale by itself, because it must know of the new one. Nor does one with another check, or that installs or
 * starts a program of another version or build. A finished lesson is never stale.
 */
import { leavesOut, onlyTeaches } from '../../book/left-out.ts';
import type { Step } from '../../book/manifest.ts';
import type { Cell, VersionChange } from '../../events.ts';
import { CellMap } from './cell-map.ts';
import { exerciseState } from './exercise-state.ts';
import { differing, type Folded, fold, invalidating, latest } from './fold.ts';
import { type History, identityByName, isOpen } from './history.ts';
import { type Need, needsOf } from './needs.ts';
import type { Book, CellRef } from './subjects.ts';

/** Values of the variables that a step uses, for a subject. */
export type Inputs = (step: Step, subject: string) => Record<string, string>;

export interface Sources {
  book: Book;
  history: History;
  inputs: Inputs;
  /** The step that a digest stood for, to say what changed. */
  text?: (digest: string) => Step | undefined;
}

export const ONLY_IN_LAB = "this drill can't be done on a real machine";
const NOTHING_TO_UNDO = 'it undoes steps that never ran here';
const VERSION = 'KFS_VERSION_';
const WITHOUT_EXAMPLES = 'you have removed the examples';
const REBUILT = 'this cluster comes from a backup';
const ONLY_ASKED = 'it runs only by its name, or by the command on its page';

export const hasNothingToUndo = ({ undoes }: Step, history: History): boolean =>
  undoes?.every(id => !history.hasRun(id)) ?? false;

/** Derives lazily and remembers; make a new one after each event. */
export class Cells {
  readonly #sources: Sources;
  readonly #folded = new CellMap<Folded>();
  /** Null for a cell that isn't stale. */
  readonly #stale = new CellMap<string | null>();
  readonly #invalidated = new CellMap<string | null>();
  readonly #rebuilds = new CellMap<number[]>();
  readonly #barred = new Map<Step, string | undefined>();

  constructor(sources: Sources) {
    this.#sources = sources;
  }

  all(): Cell[] {
    return this.#sources.book.cells().map(ref => this.cell(ref)!);
  }

  cell(ref: CellRef): Cell | undefined {
    const step = this.#sources.book.step(ref.step);
    if (!step || !this.#sources.book.subjects(step.id).includes(ref.subject)) return undefined;
    const folded = this.folded(ref);
    const { book, history } = this.#sources;
    const exercise = step.exercise && book.manifest.exercises?.find(({ fault }) => fault === step.id);
    const newVersion = this.newVersion(ref);
    return {
      ...ref,
      ...(exercise && { exercise: exerciseState(history, exercise, ref.subject) }),
      ...this.#status(step, ref.subject, folded),
      ...(newVersion && { newVersion }),
      ...(folded.run && { run: folded.run.started.run }),
      ...(folded.provenAt !== undefined && { provenAt: folded.provenAt }),
      ...(folded.durationMs !== undefined && { durationMs: folded.durationMs }),
    };
  }

  /** Why the step is left out everywhere; undefined if it isn't. */
  skipped(step: Step): string | undefined {
    if (hasNothingToUndo(step, this.#sources.history)) return NOTHING_TO_UNDO;
    return this.barred(step) ?? (step.asked ? ONLY_ASKED : undefined);
  }

  /** Why the step doesn't run even if it's named. */
  barred(step: Step): string | undefined {
    if (!this.#barred.has(step)) this.#barred.set(step, this.#whyBarred(step));
    return this.#barred.get(step);
  }

  #whyBarred(step: Step): string | undefined {
    const { book } = this.#sources;
    if (book.skips(step)) return ONLY_IN_LAB;
    if (step.example) return this.#whyNoExamples();
    if (step.unless) return this.#whyNoParts(step.unless);
    const { seal = '', rebuild, rekey } = book.manifest.hooks;
    return step.page === book.step(seal)?.page && this.#ranAt(rebuild) > this.#ranAt(rekey)
      ? REBUILT
      : undefined;
  }

  /** Of a rebuild, the step that removes them, and its alternative, the one that ran last counts. */
  #whyNoExamples(): string | undefined {
    const { book } = this.#sources;
    const { examples = '', rebuild } = book.manifest.hooks;
    const removal = book.step(examples);
    if (!removal) return undefined;
    const chosen = Math.max(0, ...book.alternatives(removal).map(({ id }) => this.#ranAt(id)));
    if (this.#ranAt(rebuild) >= chosen) return REBUILT;
    return this.#ranAt(examples) >= chosen ? WITHOUT_EXAMPLES : undefined;
  }

  /** Once a part is done, the others stay, because they also push the images that the registry has missed. */
  #whyNoParts(group: string): string | undefined {
    const { book } = this.#sources;
    const wasDone = ({ id }: Step) =>
      book.subjects(id).some(subject => latest(this.folded({ step: id, subject })));
    const whole = book.group(group).find(wasDone);
    const hasBegun = () => book.manifest.steps.some(step => step.unless === group && wasDone(step));
    return whole && !hasBegun() ? `\`${whole.id}\` has done its work` : undefined;
  }

  /** The journal's position at which a step on the workstation last ran, or -1. */
  #ranAt(step = ''): number {
    return this.folded({ step, subject: 'workstation' }).versions.findLast(({ ran }) => ran)?.seq ?? -1;
  }

  /** The present values of the variables that a step uses. */
  inputs(step: Step, subject: string): Record<string, string> {
    return this.#sources.inputs(step, subject);
  }

  folded(ref: CellRef): Folded {
    const known = this.#folded.get(ref);
    if (known) return known;
    const { history } = this.#sources;
    const planned = ref.subject === 'workstation' ? 'workstation' : identityByName(ref.subject);
    const all = history.entries(ref.step, ref.subject);
    const entries = this.#sources.book.isRehearsal(ref.step)
      ? all.filter(({ run }) => run && isOpen(run))
      : all;
    return this.#folded.set(
      ref,
      fold(this.#sources.book.rules, entries, history.identity(ref.subject), planned),
    );
  }

  /** Why it is stale, whatever has happened to it since it was proven; undefined when it is not. */
  stale(ref: CellRef): string | undefined {
    return this.#once(this.#stale, ref, differing);
  }

  /**
   * The installed version that a run of the cell would replace. Until pods can have volumes, there is none: such a
   * cluster has nothing to lose, and lacks the parts that an upgrade uses.
   */
  newVersion(ref: CellRef): VersionChange | undefined {
    const { book } = this.#sources;
    const step = book.step(ref.step);
    const proof = latest(this.folded(ref));
    // The alternatives only fill the mirror.
    if (step?.kind !== 'step' || !proof || step.either || leavesOut('upgrade', step)) return undefined;
    const names = step.variables.filter(name => name.startsWith(VERSION) && proof.inputs[name]);
    const volumes = { step: book.manifest.hooks.volumes ?? '', subject: 'workstation' };
    if (names.length === 0 || !latest(this.folded(volumes))) return undefined;
    const now = this.inputs(step, ref.subject);
    return names
      .map(name => ({
        component: name.slice(VERSION.length).toLowerCase(),
        from: proof.inputs[name]!,
        to: now[name] ?? '',
      }))
      .find(({ from, to }) => from !== to);
  }

  /** Why what stands on it is stale with it. */
  #invalidates(ref: CellRef): string | undefined {
    return this.#once(this.#invalidated, ref, invalidating);
  }

  #once(known: CellMap<string | null>, ref: CellRef, differ: typeof differing): string | undefined {
    const reason = known.get(ref);
    if (reason !== undefined) return reason ?? undefined;
    // Cycles are refused by lint; here they end.
    known.set(ref, null);
    return known.set(ref, this.#findStale(ref, differ) ?? null) ?? undefined;
  }

  /** Done, and with nothing changed beneath it. */
  proven(ref: CellRef): boolean {
    const { settled, current } = this.folded(ref);
    return (
      settled === 'done' && (!current || current.started.mode === 'check') && this.stale(ref) === undefined
    );
  }

  /**
   * The needs that are not proven yet. What was done once does not wait for machines that have joined since. What
   * stands above in the chapter and runs on other machines is met by those that have come that far, so that one that is
   * late, or off, holds up nothing but itself; what `needs` names must be proven on all. For the same reason, a gate
   * that waits for all machines must have passed only once before a single machine is set up.
   */
  unproven(step: Step, subject: string): CellRef[] {
    return this.unmet(step, subject).map(([first]) => first!);
  }

  /** For each such need, the cells that could help to meet it. Cells for which `willRun` is true count as proven. */
  unmet(step: Step, subject: string, willRun: (ref: CellRef) => boolean = () => false): CellRef[][] {
    const { book } = this.#sources;
    const again = latest(this.folded({ step: step.id, subject })) !== undefined;
    const setsUpOne = subject !== 'workstation' && step.kind !== 'event';
    return needsOf(book, step, subject).flatMap(need => {
      if (this.skipped(need.step)) return [];
      const ways = again ? need.ways.map(way => this.#withoutNewcomers(way)) : need.ways;
      const onceIsEnough = setsUpOne && !need.explicit && need.step.allMachines;
      const isProven = (ref: CellRef) =>
        willRun(ref) || (onceIsEnough ? latest(this.folded(ref)) !== undefined : this.proven(ref));
      if (ways.some(way => (need.explicit ? way.every(isProven) : way.some(isProven)))) return [];
      return [ways[0]!.filter(ref => !isProven(ref))];
    });
  }

  /** The cells that were proven once; all of them, if none was. */
  #withoutNewcomers(way: CellRef[]): CellRef[] {
    const known = way.filter(ref => latest(this.folded(ref)));
    return known.length > 0 ? known : way;
  }

  /** The alternative that stands in for a step that was not chosen. */
  standIn(step: Step, subject: string): Step | undefined {
    const others = this.#sources.book.alternatives(step).filter(other => other !== step);
    return others.find(other => {
      const subjects = this.#sources.book.subjects(other.id);
      const counted = subjects.includes(subject) ? [subject] : subjects;
      return counted.length > 0 && counted.every(each => this.proven({ step: other.id, subject: each }));
    });
  }

  #status(step: Step, subject: string, folded: Folded): Pick<Cell, 'status' | 'reason'> {
    const { current, settled, reason } = folded;
    if (current) {
      const { state, by } = current.hands.at(-1) ?? {};
      if (state === 'waiting' && by) return { status: 'running', reason: `the ${by} does this` };
      if (state === 'waiting') return { status: 'hands', reason: 'waiting for you' };
      return {
        status: 'running',
        reason: current.started.mode === 'check' ? 'the check is running' : 'running',
      };
    }
    const skipped = this.skipped(step);
    if (skipped) return { status: 'skipped', reason: skipped };
    if (settled === 'done') {
      const stale = this.stale({ step: step.id, subject });
      return stale === undefined ? { status: 'done', reason } : { status: 'stale', reason: stale };
    }
    const other = settled === 'todo' ? this.standIn(step, subject) : undefined;
    if (other) return { status: 'done', reason: `not needed: \`${other.id}\` is done instead` };
    return { status: settled, reason };
  }

  #findStale(ref: CellRef, differ: typeof differing): string | undefined {
    const step = this.#sources.book.step(ref.step);
    const version = latest(this.folded(ref));
    if (!step || !version || onlyTeaches(step)) return undefined;
    if (
      differ === differing ? !this.isSame(version.digest, step.digest) : this.#doesOther(step, version.digest)
    )
      return this.#whatChanged(step, version.digest);
    const now = this.#sources.inputs(step, ref.subject);
    const [name] = differ(this.#sources.book.rules, version.inputs, now);
    if (name !== undefined)
      return `$${name} was ${quoted(version.inputs[name])}, now it is ${quoted(now[name])}`;
    return step.kind === 'step' ? this.#staleBeneath(step, ref, version.seq) : undefined;
  }

  #staleBeneath(step: Step, ref: CellRef, seq: number): string | undefined {
    for (const need of this.#basis(step, ref.subject)) {
      const ways = need.ways.filter(way => way.every(each => latest(this.folded(each))));
      const reasons = ways.map(way => this.#wayStale(way, ref.subject, seq));
      if (reasons.length > 0 && reasons.every(reason => reason !== undefined)) return reasons[0];
    }
    return undefined;
  }

  #wayStale(way: CellRef[], subject: string, seq: number): string | undefined {
    for (const each of way) {
      const where = each.subject === subject ? '' : ` on ${each.subject}`;
      if (this.#invalidates(each) !== undefined) return `depends on \`${each.step}\`${where}, which is stale`;
      if (this.#rebuildsOf(each).some(rebuild => rebuild > seq))
        return `depends on \`${each.step}\`${where}, which has changed and run again since`;
    }
    return undefined;
  }

  /** The journal's positions at which the cell ran again with a change that makes the cells that build on it stale. */
  #rebuildsOf(ref: CellRef): number[] {
    const { versions } = this.folded(ref);
    const step = versions.length > 1 && this.#sources.book.step(ref.step);
    if (!step) return [];
    const known = this.#rebuilds.get(ref);
    if (known) return known;
    this.#rebuilds.set(ref, []);
    const beneath = this.#basis(step, ref.subject).flatMap(need => need.ways.flat());
    const found = versions.flatMap(({ seq, ran, changed, digest }, index) => {
      const before = versions[index - 1];
      if (!before || !ran) return [];
      const moved = () =>
        beneath.some(each => this.#rebuildsOf(each).some(rebuild => before.seq < rebuild && rebuild < seq));
      return changed || this.#doesOther(step, before.digest, digest) || moved() ? [seq] : [];
    });
    return this.#rebuilds.set(ref, found);
  }

  /** The needs that its result stands on. The stick is only a tool: a machine that runs doesn't depend on it. */
  #basis(step: Step, subject: string): Need[] {
    return needsOf(this.#sources.book, step, subject).filter(
      ({ step: needed, explicit }) =>
        !needed.byHand &&
        !this.skipped(needed) &&
        (needed.kind === 'step' || (explicit && needed.kind === 'event')),
    );
  }

  /** Whether a proof of the first digest holds for the second. */
  isSame(before: string, now: string): boolean {
    const { equivalent = {} } = this.#sources.book.manifest;
    return (equivalent[before] ?? before) === (equivalent[now] ?? now);
  }

  /** Whether a step with one digest does something else than with the other, and is not only proven otherwise. */
  #doesOther(step: Step, before: string, now = step.digest): boolean {
    if (this.isSame(before, now)) return false;
    const [old, other] = [before, now].map(digest =>
      digest === step.digest ? step : this.#sources.text?.(digest),
    );
    return old === undefined || other === undefined || workOf(old) !== workOf(other);
  }

  #whatChanged(step: Step, digest: string): string {
    const old = this.#sources.text?.(digest);
    if (old && old.text === step.text && old.check?.text !== step.check?.text) return 'its check changed';
    if (old && old.text !== step.text && old.check?.text === step.check?.text) return 'its text changed';
    if (old && old.text === step.text) return 'its place or its settings changed';
    return 'its text or its check changed';
  }
}

/** What a step does and where, whatever proves it. */
const workOf = ({ kind, on, for: role, text }: Step): string => JSON.stringify([kind, on, role, text]);

const quoted = (value: string | undefined): string => (value === undefined ? 'not set' : `“${value}”`);
