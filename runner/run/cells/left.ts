/** Runs whose end is not known yet, for those who only look: also while a runner works in the same directory. */
import type { Step } from '../../book/manifest.ts';
import type { Outcome } from '../../events.ts';
import { readJournal } from '../../journal/read-journal.ts';
import type { StatePaths } from '../../state.ts';
import { History, isOpen } from './history.ts';
import { hostOf } from './subjects.ts';

export interface LeftRun {
  run: string;
  step: string;
  page: string;
  chapter: string;
  subject: string;
  /** Where it runs. */
  host: string;
  /** Under the supervisor of its host; else it looks, or waits for a person, in the runner that began it. */
  onHost: boolean;
}

export function leftRuns(paths: StatePaths): LeftRun[] {
  using journal = readJournal(paths);
  return new History(journal.events()).open().flatMap(({ started, bootId, exited }) => {
    const step = journal.text(started.digest) as Step | undefined;
    if (!step) return [];
    const { run, subject } = started;
    const host = hostOf(step, subject);
    const onHost = bootId !== undefined && exited === undefined;
    return { run, step: step.id, page: step.page, chapter: step.chapter, subject, host, onHost };
  });
}

export function historyOf(paths: StatePaths): History {
  using journal = readJournal(paths);
  return new History(journal.events());
}

/** How a run ended, by the journal; undefined while nobody knows. */
export function endOf(paths: StatePaths, run: string): { outcome: Outcome; reason: string } | undefined {
  const record = historyOf(paths).run(run);
  return record && !isOpen(record) ? record.finished : undefined;
}
