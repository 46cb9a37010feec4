/** What tests depend on, as digests: the program, the book, and the tests themselves. */
import { spawnSync } from 'node:child_process';
import { hash } from 'node:crypto';
import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';

export interface Sources {
  /** Everything in the checkout but the book and the tests. */
  program: string;
  book: string;
  /** Of these files. */
  of(files: string[]): string;
}

/** The labels of the site's own buttons are read for every book. */
const BOOK = /^content\/(?!i18n\/)/;
/** No test reads another. */
const TEST = /\.(test|spec)\.ts$/;

/** Undefined where git does not tell what belongs to the project. */
export function readSources(checkout: string): Sources | undefined {
  const args = ['ls-files', '-z', '--cached', '--others', '--exclude-standard'];
  const { status, stdout } = spawnSync('git', args, { cwd: checkout, encoding: 'utf8' });
  if (status !== 0) return undefined;
  const files = [...new Set(stdout.split('\0').filter(Boolean))].sort();
  const of = (chosen: string[]) =>
    hash('sha256', chosen.map(file => `${file}\0${digestOf(join(checkout, file))}\0`).join(''));
  return {
    program: of(files.filter(file => !BOOK.test(file) && !TEST.test(file))),
    book: of(files.filter(file => BOOK.test(file))),
    of,
  };
}

/** A file that git knows and that is gone has one, too. */
function digestOf(file: string): string {
  const stats = statSync(file, { throwIfNoEntry: false });
  if (!stats?.isFile()) return '';
  return `${(stats.mode & 0o111) !== 0} ${hash('sha256', readFileSync(file))}`;
}
