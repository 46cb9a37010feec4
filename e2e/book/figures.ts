/** What a suite measures around the book's steps. `kfs record accept` takes the file, and pages show a figure by its name. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describeHost, type RunRecord, recordSchema } from '../../runner/publish/record-file.ts';

export type Tell = (text: string) => void;

export const print: Tell = text => void process.stdout.write(`\n${text}`);

/** Prints the text, and adds it to `figures.json` in the suite's output folder. */
export const figure =
  (output: string, name: string): Tell =>
  text => {
    const file = join(output, 'figures.json');
    const older = existsSync(file) ? recordSchema.parse(JSON.parse(readFileSync(file, 'utf8'))) : undefined;
    const made = { recordedAt: new Date().toISOString(), host: describeHost() };
    const figures = { ...older?.figures, [name]: { ...made, text } };
    const record: RunRecord = { format: 1, ...made, figures, steps: {} };
    writeFileSync(file, `${JSON.stringify(record, null, 1)}\n`);
    print(`${text}To show this in the book: kfs record accept ${file}\n`);
  };
