/** `kfs record accept FILE`: makes a recorded run the one that the pages show. */

import type { Command } from 'commander';
import { KfsError } from '../../base/errors.ts';
import { readJson } from '../../base/json-file.ts';
import { compileBook } from '../../runner/book/compile.ts';
import { readJournal } from '../../runner/journal/read-journal.ts';
import {
  bookRecordFile,
  isRecorded,
  mergeRecords,
  readBookRecord,
  writeBookRecord,
} from '../../runner/publish/book-record.ts';
import {
  describeHost,
  type RunRecord,
  recordOfJournal,
  recordSchema,
} from '../../runner/publish/record-file.ts';
import { type Globals, globals } from '../context.ts';
import { openOrAttach } from '../open-book.ts';
import { reportFile } from '../terminal/report-file.ts';
import { printResult } from '../terminal/result.ts';

const HELP = `
A record contains each step's digest, duration, and output, and describes the
host on which the step ran. To show a new record in the pages:

  kfs run --record /tmp/record.json       run the book, and write the record
  kfs record write /tmp/record.json       or write the record of earlier runs
  kfs record accept /tmp/record.json      put it into content/record.json

Then commit content/record.json. Steps that are missing in FILE keep their older
record. Steps that the book no longer has are removed from content/record.json.

npm test fails while a step has no record of its present text and check, unless
the step is marked notrun. npm run test:book writes a record of the book on one
machine to test-results/lab-book/record.json.

The slow suites of kfs test also write figures, such as the time until a new
machine is ready. Accept their files in the same way.`;

export function register(cli: Command): void {
  const record = cli.command('record');
  record
    .command('write')
    .description("write a record of each step's latest run, from the journal")
    .argument('<file>', 'the file to write')
    .action((file: string, _flags: unknown, command: Command) => write(file, globals(command)));
  record
    .command('accept')
    .description('merge a file into the record that the pages show')
    .argument('<file>', 'a record from `kfs run --record` or `kfs record write`')
    .addHelpText('after', HELP)
    .action((file: string, _flags: unknown, command: Command) => accept(file, globals(command)));
  record
    .command('unit')
    .description('measure how long a build of etcd takes here, the unit of the page "Times and sizes"')
    .action(async (_flags: unknown, command: Command) => measureUnit(globals(command)));
}

async function write(file: string, context: Globals): Promise<void> {
  const save = reportFile(file);
  const journal = readJournal(context.paths);
  const events = [...journal.events()].map(({ event }) => event);
  journal.close();
  await using runner = await openOrAttach(context);
  const record = recordOfJournal(runner, events);
  save(`${JSON.stringify(record, null, 1)}\n`);
  const steps = Object.keys(record.steps).length;
  printResult(context, { file, steps }, `${steps} steps written to ${file}`);
}

async function accept(file: string, { book, json }: Globals): Promise<void> {
  const target = bookRecordFile(book);
  const manifest = await compileBook(book);
  const fresh = readRecord(file);
  writeBookRecord(book, mergeRecords(manifest, readBookRecord(book), fresh));
  const taken = manifest.steps.filter(step => isRecorded(step, fresh)).length;
  const figures = Object.keys(fresh.figures ?? {});
  const lines = [`${taken} of ${manifest.steps.length} steps recorded in ${target}`];
  if (fresh.figures) lines.push(`new figures: ${figures.join(', ')}`);
  printResult({ json }, { file: target, steps: taken, figures }, lines.join('\n'));
}

/** From the compiler's cache of nothing, so that it is the same work each time; the modules are there already. */
async function measureUnit({ book, json }: Globals): Promise<void> {
  const target = bookRecordFile(book);
  const older = readRecord(target);
  const { etcdBuildTime } = await import('../../software/etcd-time.ts');
  const ms = await etcdBuildTime();
  writeBookRecord(book, { ...older, unit: { ms, host: describeHost() } });
  printResult(
    { json },
    { file: target, ms },
    `one etcd build took ${(ms / 1000).toFixed(1)} s (written to ${target})`,
  );
}

function readRecord(file: string): RunRecord {
  const next = 'name a file written by `kfs run --record` or `kfs record write`';
  let cause: unknown;
  try {
    const record = readJson(file, recordSchema, next);
    if (record) return record;
  } catch (error) {
    cause = error;
  }
  throw new KfsError('usage', `${file} isn't the record of a run`, { cause, next });
}
