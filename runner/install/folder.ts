/** The folder with what is known about new machines, and how its files are written. */
import { mkdir, rename, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';

export const folderOf = (configs: string): string => join(configs, 'install');

/** After a power failure, the file has the former value or this one. The machine that writes it may be the one that fails. */
export async function replaceJson(file: string, value: unknown): Promise<void> {
  await mkdir(dirname(file), { recursive: true, mode: 0o700 });
  const draft = `${file}.new`;
  await writeFile(draft, JSON.stringify(value), { mode: 0o600, flush: true });
  await rename(draft, file);
}
