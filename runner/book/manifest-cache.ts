/** Most commands begin by compiling the book, which takes longer than the rest of their start. */
import { createHash } from 'node:crypto';
import { existsSync, globSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { deserialize, serialize } from 'node:v8';
import { replaceFile } from '../../base/replace-file.ts';
import type { Manifest } from './manifest.ts';

export function digestOf(folder: string, patterns: string[]): string {
  const digest = createHash('sha256');
  for (const file of globSync(patterns, { cwd: folder }).sort())
    digest.update(`\0${file}\0`).update(readFileSync(join(folder, file)));
  return digest.digest('hex');
}

const CHECKOUT = join(import.meta.dirname, '..', '..');

/** Read once, because a running process keeps the compiler that it has loaded. */
const COMPILER = digestOf(CHECKOUT, ['package.json', '{base,runner/book}/**/!(*.test).ts']);

/**
 * Only the checkout's own book has a cache: one that came with another book could hold steps that no page shows. A cache
 * that can't be read or written only costs time.
 */
export async function cachedManifest(
  book: string,
  compile: () => Promise<Manifest>,
  checkout = CHECKOUT,
): Promise<Manifest> {
  const isComplete = ['node_modules', 'content/book.yaml', 'content/docs'].every(name =>
    existsSync(join(book, name)),
  );
  if (resolve(book) !== checkout || !isComplete) return compile();
  const file = join(book, 'node_modules', '.cache', 'kfs-manifest');
  const keyNow = () => COMPILER + digestOf(book, ['content/book.yaml', 'content/docs/**/*.{md,mdx}']);
  const key = keyNow();
  try {
    const cached = deserialize(readFileSync(file));
    if (cached.key === key) return cached.manifest;
  } catch {}
  const manifest = await compile();
  try {
    if (keyNow() === key) replaceFile(file, serialize({ key, manifest }));
  } catch {}
  return manifest;
}
