/** Text from a machine, made safe to show. */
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
