/** How long the API pauses while a cluster grows, seen by a client that writes all the time. */
import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import type { JournalEvent } from '../../runner/events.ts';
import { readJournal } from '../../runner/journal/read-journal.ts';
import { failure, PASSED } from '../harness/suite.ts';
import type { Write } from './api-writer.ts';
import { type BookLab, KFS } from './book-lab.ts';
import type { Tell } from './figures.ts';

const PAUSE_MS = 1000;
const SAVE_MS = 10_000;
const NAMED = 5;

/** One test: the API has taken writes meanwhile, and has lost none. */
export async function whileWriting(lab: BookLab, tell: Tell, grow: () => Promise<unknown>): Promise<void> {
  const { state, paths } = lab;
  const program = [process.execPath, join(import.meta.dirname, 'api-writer.ts'), state];
  const writer = spawn(KFS, ['--state', state, 'lab', 'exec', '--', ...program], {
    stdio: ['pipe', 'pipe', 'inherit'],
  });
  const begun = Date.now();
  const printed = text(writer.stdout);
  await grow().finally(() => writer.stdin.end());
  const writes = (await printed)
    .split('\n')
    .filter(Boolean)
    .map(line => JSON.parse(line) as Write);
  using journal = readJournal(paths);
  const events = Array.from(journal.events(), ({ event }) => event).filter(({ at }) => at >= begun);
  tell(pausesIn(writes, events));
  const isWhole = writes.length > 0 && !writes.some(({ lost }) => lost);
  lab.add(isWhole ? PASSED : failure('the API has lost a write, or taken none'));
}

/** Names the longest writes, each with the step that had begun last. Leaves out those during a save of the lab. */
export function pausesIn(all: Write[], events: JournalEvent[]): string {
  const begun = events.filter(event => event.type === 'run.started');
  const saves = savesIn(events);
  const writes = all.filter(({ at }) => !saves.some(({ from, to }) => from <= at && at < to));
  const longest = writes
    .toSorted((one, other) => other.ms - one.ms)
    .slice(0, NAMED)
    .map(
      ({ at, ms }) =>
        `  ${(ms / 1000).toFixed(1)} s during ${begun.findLast(one => one.at <= at)?.step ?? 'no step'}\n`,
    );
  const lost = all.filter(write => write.lost).length;
  const repeated = writes.filter(({ tries }) => tries > 1).length;
  const slow = writes.filter(({ ms }) => ms >= PAUSE_MS).length;
  const left = all.length - writes.length;
  return [
    `${all.length} writes to the API, ${lost} lost\n`,
    left > 0 ? `${left} not timed, because the lab was saving its disks\n` : '',
    `${repeated} failed and had to be repeated\n`,
    `${slow} took a second or more; the longest:\n`,
    ...longest,
  ].join('');
}

/** A run of the book stops between two steps for only one reason: it saves the end of a chapter, and the machines stand still. */
function savesIn(events: JournalEvent[]): { from: number; to: number }[] {
  const running = new Set<string>();
  const saves: { from: number; to: number }[] = [];
  let from = Number.POSITIVE_INFINITY;
  for (const event of events) {
    if (event.type === 'run.started') {
      if (running.size === 0 && event.at - from >= SAVE_MS) saves.push({ from, to: event.at });
      running.add(event.run);
    } else if (event.type === 'run.finished') {
      running.delete(event.run);
      from = event.at;
    }
  }
  return saves;
}
