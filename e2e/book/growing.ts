/** How long the API pauses while a cluster grows, seen by a client that writes all the time. */
import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import type { Counts } from '../../runner/cli/test/suite.ts';
import type { JournalEvent } from '../../runner/events.ts';
import { readJournal } from '../../runner/journal/read-journal.ts';
import { CHECKOUT, statePaths } from '../../runner/state.ts';
import type { Write } from './api-writer.ts';
import { oneTest, sumOf } from './book-run.ts';

const PAUSE_MS = 1000;
const NAMED = 5;

/** Adds one test to those of `grow`: the API has taken writes meanwhile, and has lost none. */
export async function whileWriting(state: string, grow: () => Promise<Counts>): Promise<Counts> {
  const program = [process.execPath, join(import.meta.dirname, 'api-writer.ts'), state];
  const writer = spawn(join(CHECKOUT, 'kfs'), ['--state', state, 'lab', 'exec', '--', ...program], {
    stdio: ['pipe', 'pipe', 'inherit'],
  });
  const printed = text(writer.stdout);
  const grown = await grow().finally(() => writer.stdin.end());
  const writes = (await printed)
    .split('\n')
    .filter(Boolean)
    .map(line => JSON.parse(line) as Write);
  const journal = readJournal(statePaths(state));
  try {
    const events = Array.from(journal.events(), ({ event }) => event);
    process.stdout.write(pausesIn(writes, events));
  } finally {
    journal.close();
  }
  return sumOf(grown, oneTest(writes.length > 0 && !writes.some(({ lost }) => lost)));
}

/** Names the longest writes, each with the step that ran when it began. */
export function pausesIn(writes: Write[], events: JournalEvent[]): string {
  const begun = events.filter(event => event.type === 'run.started');
  const ends = new Map(
    events.flatMap(event => (event.type === 'run.finished' ? [[event.run, event.at]] : [])),
  );
  const longest = writes
    .toSorted((one, other) => other.ms - one.ms)
    .slice(0, NAMED)
    .map(({ at, ms }) => {
      const running = begun.findLast(one => one.at <= at && at <= (ends.get(one.run) ?? at));
      const when = running
        ? `during ${running.step}`
        : 'between steps, where the lab stands still to save a chapter';
      return `  ${(ms / 1000).toFixed(1)} s ${when}\n`;
    });
  const lost = writes.filter(write => write.lost).length;
  const slow = writes.filter(({ ms }) => ms >= PAUSE_MS).length;
  return `\n${writes.length} writes to the API, ${lost} lost, ${slow} took a second or more; the longest:\n${longest.join('')}`;
}
