/** The rows of What can go wrong for a run that has failed, on the page and in the terminal. */
import { stripVTControlCharacters } from 'node:util';
import type { Manifest, Trouble } from '../book/manifest.ts';
import { matchTroubles } from '../book/match-troubles.ts';
import { findStep } from '../book/order.ts';

/** A failed line with `grep` quotes a message that it has looked for in vain. */
const SOUGHT = /\bline \d+: .*\bgrep .*/g;

/** `texts` are the step's output, its check's output, and the reason of its end. */
export function troublesOfRun(manifest: Manifest, step: string, texts: string[]): Trouble[] {
  const failed = findStep(manifest, step);
  // An exercise has its own hints, which the reader opens one by one.
  if (failed?.exercise) return [];
  const chapter = manifest.chapters.find(({ slug }) => slug === failed?.chapter);
  const origin = failed && { page: failed.page, pages: chapter?.pages.map(({ slug }) => slug) ?? [] };
  const printed = stripVTControlCharacters(texts.join('\n')).replace(SOUGHT, '');
  return matchTroubles(manifest.troubles ?? [], printed, origin);
}
