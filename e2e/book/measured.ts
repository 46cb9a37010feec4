/** What the book has measured in a run, from the record of that run: a suite prints it. */
import { existsSync, readFileSync } from 'node:fs';
import { recordSchema } from '../../runner/cli/record-file.ts';

const DRILLS = ['calm', 'cut', 'cable', 'freeze', 'hung', 'full', 'clock'];

/** Steps whose output is measurements: how fast a pod is ready, who has the memory, and what each failure interrupts. */
export const MEASURING = [
  'proof-speed',
  'proof-memory',
  ...DRILLS.map(drill => `drill-${drill}-pauses`),
  'drill-cut-back',
  'drill-hung-back',
];

/** The recorded output of these steps under their names; empty where the record is missing or has none of them. */
export function measuredIn(record: string): string {
  if (!existsSync(record)) return '';
  const { steps } = recordSchema.parse(JSON.parse(readFileSync(record, 'utf8')));
  return MEASURING.filter(id => steps[id]?.output)
    .map(id => `\n${id}\n${steps[id]!.output!.trimEnd().replace(/^/gm, '    ')}\n`)
    .join('');
}
