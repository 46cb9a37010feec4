/** Writes JSON files, and reads them against a schema, so that a damaged file is named instead of causing a fault somewhere else. */
import { readFileSync } from 'node:fs';
import type { ZodType } from 'zod';
import { KfsError } from './errors.ts';
import { replaceFile } from './replace-file.ts';

/** Returns undefined if the file doesn't exist. `next` tells the reader what to do about a damaged one. */
export function readJson<T>(file: string, schema: ZodType<T>, next: string): T | undefined {
  const damaged = (why: string, cause: unknown) =>
    new KfsError('state-broken', `${file} can't be read: ${why}`, { next, cause });
  let value: unknown;
  try {
    value = JSON.parse(readFileSync(file, 'utf8').replace(/^\uFEFF/, ''));
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
    // The parser's own message quotes the file, which may contain a secret.
    throw damaged(error instanceof SyntaxError ? "it isn't valid JSON" : (error as Error).message, error);
  }
  const { data, error } = schema.safeParse(value);
  if (!error) return data;
  const { path, message } = error.issues[0]!;
  throw damaged(path.length > 0 ? `${path.join('.')}: ${message}` : message, error);
}

/** The file, and any directory that it needs, are private. */
export const replaceJson = (file: string, value: unknown): void =>
  replaceFile(file, JSON.stringify(value), 0o600);

/** For a file that can be made again, such as one in a cache: a damaged one counts as missing. */
export function readJsonIfIntact<T>(file: string, schema: ZodType<T>): T | undefined {
  try {
    return readJson(file, schema, 'check its owner and permissions');
  } catch (error) {
    // A file that can't be opened at the moment may well be intact.
    if (((error as Error).cause as NodeJS.ErrnoException).syscall) throw error;
    return undefined;
  }
}
