/** Times and states as people say them. */
import type { CellStatus } from '../../runner/protocol/messages.ts';

/** `just now`, `5 min ago`, `yesterday …`: near in words, far as a date. */
export function ago(at: number, now = Date.now()): string {
  const seconds = Math.round((now - at) / 1000);
  if (seconds < 45) return 'just now';
  if (seconds < 45 * 60) return `${Math.max(1, Math.round(seconds / 60))} min ago`;
  if (seconds < 20 * 3600) return `${Math.max(1, Math.round(seconds / 3600))} h ago`;
  return moment(at);
}

export const moment = (at: number): string =>
  new Date(at).toLocaleString(undefined, { dateStyle: 'medium', timeStyle: 'short' });

/** A message and what to do next, each as a sentence. A command among them keeps its own spelling. */
export function withNext(message: string, next?: string): string {
  const ended = (text: string) => (/[.?!]$/.test(text) ? text : `${text}.`);
  if (!next) return message;
  if (/^(kfs|sudo|export|mv) /.test(next)) return `${ended(message)} Run: ${next}`;
  return `${ended(message)} ${ended(next.replace(/^[a-z]/, first => first.toUpperCase()))}`;
}

/** A state in one or two words. */
export const STATUS_WORDS: Record<CellStatus, string> = {
  todo: 'not run',
  running: 'running',
  done: 'proven',
  skipped: 'skipped',
  failed: 'failed',
  stale: 'stale',
  drifted: 'drifted',
  lost: 'connection lost',
  interrupted: 'interrupted',
  hands: 'waiting for you',
};

export const WHERE_MACHINES_ARE_NAMED = import.meta.env?.KFS_CLUSTER
  ? 'Describe them on the Plan page first.'
  : 'Name them under “hosts” in book.yaml first.';
