/** The alerts that the lab's phone gets from now on. */
import { until } from '../../base/until.ts';
import { readMessages } from '../../cluster/in-lab/servers.ts';
import type { BookLab } from '../book/book-lab.ts';

const PATIENCE_MS = 12 * 60_000;

export async function newMessages(
  { paths, signal }: BookLab,
  concerns: (message: { title: string; message: string }) => boolean,
) {
  const earlier = (await readMessages(paths)).length;
  const told = async () => (await readMessages(paths)).slice(earlier).filter(concerns);
  const has = async (pattern: RegExp) => (await told()).some(({ title }) => pattern.test(title));
  /** Also resolves if it never comes. */
  const awaitTitle = (pattern: RegExp) =>
    until(() => has(pattern), { timeout: PATIENCE_MS, pause: 15_000, signal });
  return { told, awaitTitle };
}
