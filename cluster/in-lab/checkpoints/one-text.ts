/** Whether a lab is what the book makes of empty disks: a step that had another text before may have left something. */
import type { Manifest } from '../../../runner/book/manifest.ts';
import { readJournal } from '../../../runner/journal/read-journal.ts';
import type { StatePaths } from '../../../runner/state.ts';

/** True when every step that was ever run in this state folder had the text that it has now. */
export function hadOneText(paths: StatePaths, { steps }: Manifest): boolean {
  const digests = new Map(steps.map(({ id, digest }) => [id, digest]));
  const journal = readJournal(paths);
  try {
    for (const { event } of journal.events())
      if (event.type === 'run.started' && event.mode !== 'check' && digests.get(event.step) !== event.digest)
        return false;
    return true;
  } finally {
    journal.close();
  }
}
