/** A book's content/record.json: the last passing run of each step. */
import { join } from 'node:path';
import { readJson } from '../../base/json-file.ts';
import { replaceFile } from '../../base/replace-file.ts';
import type { Manifest, Step } from '../book/manifest.ts';
import { type RunRecord, recordSchema } from './record-file.ts';

export const bookRecordFile = (book: string): string => join(book, 'content', 'record.json');

export const readBookRecord = (book: string): RunRecord | undefined =>
  readJson(bookRecordFile(book), recordSchema, 'repair the file, or restore it from git');

export const writeBookRecord = (book: string, { steps, ...head }: RunRecord): void =>
  replaceFile(bookRecordFile(book), `${JSON.stringify({ ...head, steps }, null, 1)}\n`);

/** Whether the record has a run of the step's present text and check. */
export const isRecorded = ({ id, digest }: Step, record: RunRecord | undefined): boolean =>
  record?.steps[id]?.digest === digest;

/** Steps that have no such run, although the book doesn't mark them as not run. */
export const unrecordedSteps = ({ steps }: Manifest, record: RunRecord | undefined): Step[] =>
  steps.filter(step => !step.notRun && !isRecorded(step, record));

/** Takes the runs of present texts from `fresh`. Other steps of the book keep their older entries. */
export function mergeRecords(manifest: Manifest, older: RunRecord | undefined, fresh: RunRecord): RunRecord {
  const steps: RunRecord['steps'] = {};
  for (const step of manifest.steps) {
    const record = isRecorded(step, fresh) ? fresh : older;
    const entry = record?.steps[step.id];
    // Each entry gets its own date and host, because those at the top become another run's.
    if (entry) steps[step.id] = { recordedAt: record.recordedAt, host: record.host, ...entry };
  }
  const { unit } = older ?? {};
  const figures = (older?.figures ?? fresh.figures) && { ...older?.figures, ...fresh.figures };
  // A run without a plan knows no versions.
  const versions = { ...older?.versions, ...fresh.versions };
  return { ...older, ...fresh, versions, ...(unit && { unit }), ...(figures && { figures }), steps };
}
