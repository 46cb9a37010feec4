/** The book must have each step that the runner's commands name. */
import { readFileSync } from 'node:fs';
import type { Finding } from '../finding.ts';
import type { Manifest } from '../manifest.ts';

export interface KnownSteps {
  ids: readonly string[];
  /** The module that lists them. */
  file: string;
}

export function knownStepFindings({ ids, file }: KnownSteps, { steps }: Manifest): Finding[] {
  const lines = readFileSync(file, 'utf8').split('\n');
  return [...new Set(ids)]
    .filter(id => !steps.some(step => step.id === id))
    .map(id => ({
      place: { file, line: lines.findIndex(line => line.includes(`'${id}'`)) + 1, column: 1 },
      rule: 'known-step',
      what: `the runner names \`${id}\`, which is no step`,
      why: 'the command that needs it would fail',
      mend: 'keep the step in the book, or name its replacement here',
    }));
}
