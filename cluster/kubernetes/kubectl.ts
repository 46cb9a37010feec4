/** The book's `kubectl` script, which reaches the API through ssh from any network. */

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { execa } from 'execa';
import type { z } from 'zod';
import { KfsError } from '../../base/errors.ts';
import { lastLine } from '../../base/words.ts';
import type { StatePaths } from '../../runner/state.ts';

/** Resolves with the output. That may be a token, so no error contains it. */
export type Kubectl = (words: string[], input?: string) => Promise<string>;

const scriptIn = (paths: StatePaths): string => join(paths.bin, 'kubectl');

export const hasKubectl = (paths: StatePaths): boolean => existsSync(scriptIn(paths));

/** The signal ends a running command, together with its ssh. */
export function bookKubectl(paths: StatePaths, signal?: AbortSignal): Kubectl {
  const script = scriptIn(paths);
  if (!hasKubectl(paths))
    throw new KfsError('refused', `${script} is missing`, {
      next: 'follow the chapter "Control plane" first',
    });
  return async (words, input = '') => {
    const { failed, stdout, stderr } = await execa(script, words, {
      input,
      reject: false,
      ...(signal && { cancelSignal: signal, killDescendants: true }),
    });
    if (!failed) return stdout;
    const [verb] = words.filter(word => !word.startsWith('-'));
    throw new KfsError(
      'step-failed',
      `kubectl ${verb} failed: ${stripVTControlCharacters(lastLine(stderr))}`,
      {
        next: 'see whether the API is up (kfs health), and run the same command again',
      },
    );
  };
}

/** The objects that `kubectl get` finds for these words. */
export async function getAll<T>(kubectl: Kubectl, schema: z.ZodType<T>, ...words: string[]): Promise<T[]> {
  const output = await kubectl(['get', ...words, '--output=json']);
  return schema.array().parse(JSON.parse(output).items);
}

export const named = (name: string): string => `--field-selector=metadata.name=${name}`;

export const asList = (items: object[]): string => JSON.stringify({ apiVersion: 'v1', kind: 'List', items });
