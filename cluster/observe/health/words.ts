/** Text from machines made safe to show, and the phrases that the sentences about a cluster share. */
import { stripVTControlCharacters } from 'node:util';
import { z } from 'zod';

const LONGEST = 300;

/** One line that can't move a cursor, change a color, or reverse the direction of writing. */
export function plain(text: string): string {
  const line = stripVTControlCharacters(text)
    .replace(/[\p{Cc}\p{Cf}\s]+/gu, ' ')
    .trim();
  return line.length > LONGEST ? `${line.slice(0, LONGEST)}…` : line;
}

export const plainText = z.string().transform(plain);

export const lastLine = (output: string): string => plain(output.trim().split('\n').at(-1) ?? '');

export const count = (number: number, noun: string, plural = `${noun}s`): string =>
  `${number} ${number === 1 ? noun : plural}`;

/** `n1, n2, and n3`. A long list ends in a number. */
export function listed(names: string[]): string {
  const shown = names.length > 5 ? [...names.slice(0, 4), `${names.length - 4} more`] : names;
  return new Intl.ListFormat('en-US').format(shown);
}

export function gibibytes(bytes: number): string {
  const number = bytes / 2 ** 30;
  return `${number.toFixed(number < 100 ? 1 : 0)} GiB`;
}

/** For a sentence that shouldn't change every second. */
export function longAgo(at: number, now: number): string {
  const minutes = Math.floor((now - at) / 60_000);
  if (minutes < 1) return 'less than a minute ago';
  if (minutes < 120) return `${count(minutes, 'minute')} ago`;
  const hours = Math.floor(minutes / 60);
  return `${hours < 48 ? count(hours, 'hour') : count(Math.floor(hours / 24), 'day')} ago`;
}
