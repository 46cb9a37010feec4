/** The file that `kfs build --pdf` writes: its name, and whether it may be replaced. */
import { existsSync } from 'node:fs';
import { open, stat } from 'node:fs/promises';
import { resolve } from 'node:path';
import { slug } from 'github-slugger';
import { KfsError } from '../../../base/errors.ts';
import { readOutline } from '../../book/compile.ts';
import { titleOfBook } from '../../book/outline.ts';

/** The file that the user named, or one in the current directory by the book's title: `kubernetes-from-scratch.pdf`. */
export async function targetFile(book: string, named?: string): Promise<string> {
  const file = resolve(named ?? `${await fileNameOf(book)}.pdf`);
  await refuseForeign(file);
  return file;
}

/** The book's title as the name of a file, without an extension. */
export const fileNameOf = async (book: string): Promise<string> =>
  slug(titleOfBook((await readOutline(book)).outline)) || 'book';

export const isPdf = async (file: string): Promise<boolean> =>
  (await stat(file)).isFile() && (await beginning(file)) === '%PDF-';

/** Only a PDF or an empty file is replaced: a mistyped name must not cost anybody a document. */
async function refuseForeign(file: string): Promise<void> {
  if (!existsSync(file)) return;
  const found = await stat(file);
  if ((found.isFile() && found.size === 0) || (await isPdf(file))) return;
  throw new KfsError('refused', `${file} exists and is not a PDF; printing would replace it`, {
    next: 'Name another file behind --pdf, or remove this one.',
  });
}

async function beginning(file: string): Promise<string> {
  await using handle = await open(file);
  const { buffer, bytesRead } = await handle.read(Buffer.alloc(5), 0, 5, 0);
  return buffer.toString('latin1', 0, bytesRead);
}
