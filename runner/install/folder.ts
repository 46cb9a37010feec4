/** The folder with what is known about new machines, and how its files are written. */
import { join } from 'node:path';
import { replaceFile } from '../../base/replace-file.ts';

export const folderOf = (configs: string): string => join(configs, 'install');

export const replaceJson = (file: string, value: unknown): void =>
  replaceFile(file, JSON.stringify(value), 0o600);
