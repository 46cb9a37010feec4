/** `content/record.json`: what each step took and printed when the book was last run, bound to its digest. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { readJsonIfIntact } from '../../base/json-file.ts';
import type { StepRecord } from './words.ts';

const step = z.object({
  digest: z.string(),
  durationMs: z.number(),
  subject: z.string(),
  output: z.string().optional(),
});
const recordSchema = z.object({ format: z.literal(1), steps: z.record(z.string(), step) });

/** By step id; empty for a book that has no record. A file that is no record stops the build. */
export function readRecord(book: string): Record<string, StepRecord> {
  const file = join(book, 'content', 'record.json');
  if (!existsSync(file)) return {};
  const record = readJsonIfIntact(file, recordSchema);
  if (!record)
    throw new Error(`${file}:1:1: this is not a record of format 1; make it with \`kfs record accept\``);
  return record.steps;
}
