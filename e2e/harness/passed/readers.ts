/** Which tests have read the book: each process of a test tells it, by `watch.ts`. */
import { existsSync, readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { pathToFileURL } from 'node:url';
import { CHECKOUT } from '../../../runner/state.ts';

const WATCH = pathToFileURL(join(import.meta.dirname, 'watch.ts'));

/** The environment in which a test writes its name to `list` when it reads the book; `test` is the name, if not its file. */
export const watching = (list: string, test?: string): Record<string, string> => ({
  NODE_OPTIONS: `${process.env.NODE_OPTIONS ?? ''} --import=${WATCH}`.trim(),
  KFS_TEST_READERS: list,
  ...(test && { KFS_TESTED: test }),
});

/** Paths from the checkout. */
export function readersIn(list: string): Set<string> {
  const names = existsSync(list) ? readFileSync(list, 'utf8').split('\n').filter(Boolean) : [];
  return new Set(names.map(name => relative(CHECKOUT, name)));
}
