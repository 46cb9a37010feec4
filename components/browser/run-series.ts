/** Starts a series after asking for the names of what it would destroy. */

import { askNames } from './ask-name.ts';
import { ask } from './runner.ts';
import { store } from './store.ts';

export interface Wanted {
  what: string[];
  to?: string;
  stale?: boolean;
  subjects?: string[];
}

export async function runSeries(wanted: Wanted): Promise<void> {
  if (!store.book) return;
  const book = store.book.digest;
  const threats = (await ask({ type: 'series.preview', ...wanted, book }))?.destroying;
  const destroy = threats && (threats.length > 0 ? await askNames(threats) : []);
  if (!destroy) return;
  await ask({ type: 'series', ...wanted, book, ...(destroy.length > 0 && { destroy }) });
}
