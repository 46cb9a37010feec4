/** How long a page takes its reader. */
import { parseDuration } from '../../base/duration.ts';

const ALLOW = /(?:^|\. )Allow (?:about )?(half an|an|five|ten|\d+) (minutes|hours?)\b/m;
const NUMBERS: Record<string, string> = { 'half an': '0.5', an: '1', five: '5', ten: '10' };
const WORDS_A_MINUTE = 100;

/** What the page says, as in "Allow 15 minutes", or else the time to read it. In milliseconds. */
export function allowanceOf(source: string): number {
  const [, number = '', unit = ''] = ALLOW.exec(source) ?? [];
  const stated = parseDuration(`${NUMBERS[number] ?? number} ${unit}`);
  return stated ?? Math.ceil(source.split(/\s+/).length / WORDS_A_MINUTE) * 60_000;
}
