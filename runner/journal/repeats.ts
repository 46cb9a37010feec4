/** Finds the checks that say nothing new. Of a cell's passing checks in a row, only the first and the last do. Pure. */
import type { JournalEvent } from '../events.ts';

interface Entry {
  run?: string;
  /** The same for passing checks of one text on one installation. Undefined for everything else. */
  kind?: string;
  hasPassed?: boolean;
}

/** The ids of the runs without which every cell has the same state, now and after any further event. */
export function repeatedChecks(events: Iterable<JournalEvent>): Set<string> {
  const cells = new Map<string, Entry[]>();
  const runs = new Map<string, Entry>();
  /** With their subjects. */
  const unfinished = new Map<Entry, string>();
  for (const event of events) {
    if (event.type === 'machine.seen') {
      // Such a run counts for two installations.
      for (const [entry, subject] of unfinished) if (subject === event.machine) entry.kind = undefined;
    } else if (event.type === 'run.started' || event.type === 'cell.accepted') {
      const key = `${event.step} ${event.subject}`;
      const entries = cells.get(key) ?? cells.set(key, []).get(key)!;
      const before = entries.at(-1);
      if (before && unfinished.has(before)) before.kind = undefined;
      const entry: Entry = {};
      entries.push(entry);
      if (event.type === 'cell.accepted') continue;
      entry.run = event.run;
      if (event.mode === 'check') entry.kind = `${event.identity} ${event.digest}`;
      runs.set(event.run, entry);
      unfinished.set(entry, event.subject);
    } else {
      const entry = runs.get(event.run);
      if (!entry) continue;
      if (event.type === 'run.finished') unfinished.delete(entry);
      if (entry.hasPassed || entry.kind === undefined) entry.kind = undefined;
      // A gate has a duration, which the cell shows.
      else if (event.type === 'run.exited') entry.kind += ' timed';
      else if (event.type === 'run.finished' && event.outcome === 'proven') entry.hasPassed = true;
      else if (event.type !== 'run.checked') entry.kind = undefined;
    }
  }
  const areAlike = (one: Entry, other?: Entry) =>
    one.hasPassed && other?.hasPassed && one.kind !== undefined && one.kind === other.kind;
  return new Set(
    [...cells.values()].flatMap(entries =>
      entries
        .filter((entry, at) => areAlike(entry, entries[at - 1]) && areAlike(entry, entries[at + 1]))
        .map(({ run }) => run!),
    ),
  );
}
