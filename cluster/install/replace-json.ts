/** How the files with what is known about new machines are written. */
import { replaceFile } from '../../base/replace-file.ts';

export const replaceJson = (file: string, value: unknown): void =>
  replaceFile(file, JSON.stringify(value), 0o600);
