/** Numbers, sizes, and lists as a message shows them. Without Node, so that the pages can use it, too. */

/** `1 machine`, `2,048 files`. */
export const count = (
  number: number,
  noun: string,
  plural = noun + (noun.endsWith('s') ? 'es' : 's'),
): string => `${number.toLocaleString('en-US')} ${number === 1 ? noun : plural}`;

/** `n1, n2, and n3`. A long list ends in a number. */
export function listed(names: string[]): string {
  const shown = names.length > 5 ? [...names.slice(0, 4), `${names.length - 4} more`] : names;
  return new Intl.ListFormat('en-US').format(shown);
}

/** `812 bytes`, `3.4 MiB`, `465 GiB`. Rounds down, so that a disk never seems to reach a limit that it misses. */
export function formatSize(bytes: number): string {
  const power = [1, 2, 3, 4].findLast(one => bytes >= 1024 ** one);
  if (!power) return count(bytes, 'byte');
  const number = bytes / 1024 ** power;
  return `${number < 100 ? Math.floor(number * 10) / 10 : Math.floor(number)} ${'KMGT'[power - 1]}iB`;
}

/** Where most programs say why they have failed. */
export const lastLine = (output: string): string => output.trim().split('\n').at(-1)!.trim();

/** For a sentence that shouldn't change every second. */
export function longAgo(at: number, now: number): string {
  const minutes = Math.floor((now - at) / 60_000);
  if (minutes < 1) return 'less than a minute ago';
  if (minutes < 120) return `${count(minutes, 'minute')} ago`;
  const hours = Math.floor(minutes / 60);
  return `${hours < 48 ? count(hours, 'hour') : count(Math.floor(hours / 24), 'day')} ago`;
}
