/** For quick tests that read the long suites, which would need an hour to find that something has another name. */
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { CHECKOUT } from '../../runner/state.ts';

const SOURCES = globSync('e2e/{aged,book,by-hand,living,upgraded,volumes}/*.{ts,sh}', { cwd: CHECKOUT })
  .filter(file => !file.endsWith('.test.ts'))
  .map(file => ({ file, text: readFileSync(join(CHECKOUT, file), 'utf8') }));

export const inSuites = (pattern: RegExp) =>
  SOURCES.flatMap(({ file, text }) => [...text.matchAll(pattern)].map(match => ({ file, match })));
