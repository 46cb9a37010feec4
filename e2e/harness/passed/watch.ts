/**
 * Loaded by every process of a test, before anything else: writes down which test has read the book. What it reads is
 * found where files are opened and listed, so that it holds for all that a test starts with Node, too.
 */
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { join, resolve, sep } from 'node:path';
import { fileURLToPath } from 'node:url';

const BOOK = resolve(import.meta.dirname, '..', '..', '..', 'content') + sep;
/** Labels of the site's own buttons, which it has for every book. */
const LABELS = join(BOOK, 'i18n') + sep;

/** Each takes a path as its first argument. */
const READING = [
  'access',
  'copyFile',
  'cp',
  'createReadStream',
  'exists',
  'lstat',
  'open',
  'opendir',
  'readFile',
  'readdir',
  'stat',
] as const;

const append = fs.appendFileSync;
/** Where the names go of those that have read it. */
const list = process.env.KFS_TEST_READERS;
// The process of a test file; what it starts inherits the name.
if (process.env.NODE_TEST_CONTEXT) process.env.KFS_TESTED ??= process.argv[1];

let noted = false;
function note(path: unknown): void {
  if (noted || !list) return;
  const name = path instanceof URL ? fileURLToPath(path) : typeof path === 'string' ? path : '';
  const full = `${resolve(name)}${sep}`;
  if (!full.startsWith(BOOK) || full.startsWith(LABELS)) return;
  noted = true;
  append(list, `${process.env.KFS_TESTED}\n`);
}

type Calls = Record<string, ((...args: unknown[]) => unknown) | undefined>;

function watch(calls: Calls, name: string): void {
  const original = calls[name];
  if (!original) return;
  const watched = (...args: unknown[]) => {
    note(args[0]);
    return original(...args);
  };
  // `stat.bind`, `exists[promisify.custom]` and the like stay what they are.
  calls[name] = Object.assign(watched, Object.fromEntries(Object.entries(original)));
  for (const key of Object.getOwnPropertySymbols(original))
    Object.defineProperty(watched, key, Object.getOwnPropertyDescriptor(original, key)!);
}

for (const name of READING) {
  watch(fs as unknown as Calls, name);
  watch(fs as unknown as Calls, `${name}Sync`);
  watch(fs.promises as unknown as Calls, name);
}
syncBuiltinESMExports();
