/**
 * What a run takes from the journal instead of checking it again: the chapters in which nothing is due. A chapter with
 * open work gets all its checks, because that work builds on them. So does one that the reader names.
 */
import { lstatSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { KfsError } from '../../../base/errors.ts';
import type { Step } from '../../book/manifest.ts';
import { isGood } from '../../events.ts';
import { see } from '../attempt/machine-seen.ts';
import type { Core } from '../core.ts';
import type { Selection, SeriesOptions } from '../runner.ts';
import { whyDue } from './due.ts';
import { expand, type Planned } from './selection.ts';

type Asked = Pick<SeriesOptions, 'mode' | 'prove' | 'twice'>;

/** By the journal alone. `planned` are the chapter's steps that the run has. */
export function isFinished(core: Core, planned: Planned[], selection: Selection, options: Asked): boolean {
  if (options.mode !== 'run' || options.prove || options.twice || selection.cells) return false;
  return planned.every(
    each =>
      ![each.step.id, each.step.page, each.step.chapter].some(name => selection.what.includes(name)) &&
      each.subjects.every(subject => whyDue(core, each, subject) === undefined),
  );
}

/**
 * Whether a proof is older than a change that makes no step stale. A machine that was installed again may have taken
 * a workstation step's result with it, and a backup of the workstation's files is outdated by each new one.
 */
export function isOvertaken(core: Core, step: Step, subject: string): boolean {
  if (step.on !== 'workstation' || step.kind !== 'step') return false;
  const proof = core.history
    .entries(step.id, subject)
    .findLast(({ run }) => run?.finished && isGood(run.finished.outcome))?.run?.finished;
  if (!proof || proof.seq < core.history.lastReinstallation()) return true;
  const files = core.book.rules.filesOfCheck?.(step.check?.text ?? '', core.paths) ?? [];
  return files.some(path => changedAt(path) > proof.at);
}

/** The last change of a file, or below a directory. For a missing file, that of the directory that lacks it. */
function changedAt(path: string): number {
  const stats = lstatSync(path, { throwIfNoEntry: false });
  if (!stats) return lstatSync(join(path, '..'), { throwIfNoEntry: false })?.mtimeMs ?? 0;
  const below = stats.isDirectory() ? readdirSync(path).map(name => changedAt(join(path, name))) : [];
  return Math.max(Math.floor(stats.mtimeMs), ...below);
}

/** Decides for one series, at the first step of each chapter. */
export class FinishedChapters {
  readonly #core: Core;
  readonly #selection: Selection;
  readonly #options: SeriesOptions;
  readonly #finished = new Map<string, boolean>();
  #respond: Promise<boolean> | undefined;

  constructor(core: Core, selection: Selection, options: SeriesOptions) {
    this.#core = core;
    this.#selection = selection;
    this.#options = options;
  }

  /** `queued` are the steps that are left, and begin with one of the chapter. */
  async has(queued: Planned[]): Promise<boolean> {
    const { chapter } = queued[0]!.step;
    if (!this.#finished.has(chapter)) {
      const own = queued.filter(({ step }) => step.chapter === chapter);
      const seems = () => isFinished(this.#core, own, this.#selection, this.#options);
      // The machines' answers may have changed the journal.
      this.#finished.set(chapter, seems() && (await this.#machinesRespond()) && seems());
    }
    return this.#finished.get(chapter)!;
  }

  /** A machine tells who it is, so that a new installation starts over. One that is silent may have an empty disk. */
  #machinesRespond(): Promise<boolean> {
    const core = this.#core;
    const ask = async (name: string) => {
      try {
        await see(core, core.hosts.machine(name), this.#options.signal);
        return true;
      } catch (error) {
        if (error instanceof KfsError || this.#options.signal?.aborted) return false;
        throw error;
      }
    };
    this.#respond ??= (async () => {
      const subjects = expand(core.book, core.cells(), this.#selection).flatMap(({ subjects }) => subjects);
      const installed = [...new Set(subjects)].filter(name => core.history.isInstalled(name));
      return (await Promise.all(installed.map(ask))).every(Boolean);
    })();
    return this.#respond;
  }
}
