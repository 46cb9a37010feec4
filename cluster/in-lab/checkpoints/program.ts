/** Which part of the program takes part in a step: the files that a module imports, and the data beside them. */
import { hash } from 'node:crypto';
import { globSync, readFileSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { CHECKOUT } from '../../../runner/state.ts';

/** Of values only: a type is nothing when the program runs. */
const IMPORT =
  /(?:^|\n)(?:import|export) (?!type\b)[^'";]*?['"](\.{1,2}\/[^'"]+)['"]|\bimport\(\s*['"](\.{1,2}\/[^'"]+)['"]/g;

/** Paths from the checkout of the modules and of all that they import, sorted. */
export function modulesBehind(modules: string[], checkout = CHECKOUT): string[] {
  const found = new Set(modules);
  for (const module of found) {
    const text = readFileSync(join(checkout, module), 'utf8');
    for (const [, still, later] of text.matchAll(IMPORT))
      found.add(relative(checkout, resolve(checkout, dirname(module), (still ?? later)!)));
  }
  return [...found].sort();
}

/** What is beside code and is no code: what is pinned, scripts, files of the image. */
const dataIn = (pattern: string, checkout: string): string[] =>
  globSync(pattern, { cwd: checkout, withFileTypes: true })
    .filter(entry => entry.isFile() && !/\.(ts|md)$/.test(entry.name))
    .map(entry => relative(checkout, join(entry.parentPath, entry.name)))
    .sort();

/** Changes when one of these modules does, or one that they import, or data that match a pattern. */
export function digestOfProgram(modules: string[], data: string[] = [], checkout = CHECKOUT): string {
  const files = [...modulesBehind(modules, checkout), ...data.flatMap(pattern => dataIn(pattern, checkout))];
  const digests = files.map(file => `${file} ${hash('sha256', readFileSync(join(checkout, file)))}\n`);
  return hash('sha256', digests.join(''));
}
