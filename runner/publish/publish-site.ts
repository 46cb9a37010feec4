/** The site for other people: the pages, and beside them the PDF and a way to get the runner. */
import { existsSync, statSync } from 'node:fs';
import { mkdtempDisposable } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { KfsError } from '../../base/errors.ts';
import { readOutline } from '../book/compile.ts';
import { CHECKOUT } from '../state.ts';
import { type BuildOptions, buildSite } from './build-site.ts';
import type { Downloads } from './downloads.ts';
import { packProject } from './pack-project.ts';
import { fileNameOf, isPdf } from './pdf/target.ts';

export interface PublishOptions extends BuildOptions {
  /** Default: the file that `kfs build --pdf` writes into the current directory, if it's there. */
  pdf?: string | undefined;
}

/** Returns what the site offers for download. */
export async function publishSite({ pdf: named, ...options }: PublishOptions): Promise<Downloads> {
  const name = await fileNameOf(options.book);
  const pdf = resolve(named ?? `${name}.pdf`);
  const hasPdf = existsSync(pdf) && (await isPdf(pdf));
  if (named !== undefined && !hasPdf)
    throw new KfsError('usage', `there is no PDF at ${pdf}`, {
      next: 'create it with `kfs build --pdf FILE`',
    });
  const downloads: Downloads = {};
  const files: Record<string, string> = { ...options.files };
  if (hasPdf) {
    downloads.pdf = { file: `${name}.pdf`, bytes: statSync(pdf).size };
    files[downloads.pdf.file] = pdf;
    options.log?.(`the site includes ${pdf}, printed on ${statSync(pdf).mtime.toISOString().slice(0, 10)}\n`);
  }
  await using temporary = await mkdtempDisposable(join(tmpdir(), 'kfs-publish-'));
  const folder = temporary.path;
  const repository = options.repository ?? (await readOutline(options.book)).outline.repository;
  // The archive has this book. Readers of another one would get the wrong steps.
  if (resolve(options.book) === CHECKOUT && !repository) {
    const file = `${name}.tar.gz`;
    const archive = join(folder, file);
    const { locked } = await packProject(CHECKOUT, name, archive);
    downloads.project = { file, bytes: statSync(archive).size, folder: name, locked };
    files[file] = archive;
  }
  await buildSite({ ...options, downloads, files });
  return downloads;
}
