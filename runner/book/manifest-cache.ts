/** Most commands begin by compiling the book, which takes longer than the rest of their start. */
import { createHash } from 'node:crypto';
import { existsSync, globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { deserialize, serialize } from 'node:v8';
import { replaceFile } from '../../base/replace-file.ts';
import type { Manifest } from './manifest.ts';

function digestOf(folder: string, patterns: string[]): string {
  const digest = createHash('sha256');
  for (const file of globSync(patterns, { cwd: folder }).sort())
    digest.update(`\0${file}\0`).update(readFileSync(join(folder, file)));
  return digest.digest('hex');
}

/** Read once, because a running process keeps the compiler that it has loaded. */
const COMPILER = digestOf(join(import.meta.dirname, '..', '..'), [
  'package.json',
  '{base,runner/book,runner/plan}/**/!(*.test).ts',
]);

/** A book with `node_modules` keeps its last manifest there. A cache that can't be read or written only costs time. */
export async function cachedManifest(book: string, compile: () => Promise<Manifest>): Promise<Manifest> {
  if (!['node_modules', 'content/book.yaml', 'content/docs'].every(name => existsSync(join(book, name))))
    return compile();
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
