/** What the programs of a lab of three machines have printed, shortened. The files are in `answers/`. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

export const answer = (file: string): string =>
  readFileSync(join(import.meta.dirname, 'answers', file), 'utf8');
