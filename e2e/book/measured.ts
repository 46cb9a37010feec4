/** What the book has measured in a run, from the record of that run: a suite prints it. */
import { existsSync, readFileSync } from 'node:fs';
import { recordSchema } from '../../runner/publish/record-file.ts';

/** The address moves within seconds. If a pause is longer than this, it has stayed with a server that didn't work. */
const API_PAUSE_LIMIT_S = 30;

const DRILLS = ['calm', 'cut', 'cable', 'freeze', 'hung', 'full', 'clock'];

/** Steps whose output is measurements: how fast a pod is ready, who has the memory, and what each failure interrupts. */
export const MEASURING = [
  'proof-speed',
  'proof-memory',
  ...DRILLS.map(drill => `drill-${drill}-pauses`),
  'drill-lone-start',
  'drill-pods-moved',
  'drill-cut-back',
  'drill-hung-back',
  'drill-blackout-back',
];

/** One line for each drill in which the API paused for too long, or whose pauses the record lacks. */
export function longApiPauses(record: string): string[] {
  const steps = stepsIn(record);
  return DRILLS.flatMap(drill => {
    const row = /^api +\d+ *(\d*)/m.exec(steps[`drill-${drill}-pauses`]?.output ?? '');
    if (!row) return [`${drill}: the record has no pauses`];
    return Number(row[1]) > API_PAUSE_LIMIT_S ? [`${drill}: the API paused for ${row[1]} s`] : [];
  });
}

/** The recorded output of these steps under their names; empty where the record is missing or has none of them. */
export function measuredIn(record: string): string {
  const steps = stepsIn(record);
  return MEASURING.filter(id => steps[id]?.output)
    .map(id => `\n${id}\n${steps[id]!.output!.trimEnd().replace(/^/gm, '    ')}\n`)
    .join('');
}

const stepsIn = (record: string) =>
  existsSync(record) ? recordSchema.parse(JSON.parse(readFileSync(record, 'utf8'))).steps : {};
