/**
 * What a program has printed on a terminal, for printing it again elsewhere. The rest of what terminals obey would
 * hide the reader's cursor, take his mouse, or make his terminal answer into the shell's next command line.
 */
import { stripVTControlCharacters } from 'node:util';

const ESC = String.fromCharCode(27);
const COLOUR = new RegExp(`(${ESC}\\[[\\d;:]*m)`);

/** Its text with its colours; of a line that was written over, what came last. */
export function withColours(text: string): string {
  const parts = lastWritten(text).split(COLOUR);
  const plain = parts.map((part, at) => (at % 2 === 1 ? part : withoutControls(part))).join('');
  return parts.length > 1 ? `${plain}${ESC}[0m` : plain;
}

export const withoutColours = (text: string): string => withoutControls(lastWritten(text));

const withoutControls = (text: string): string =>
  stripVTControlCharacters(text).replace(/(?![\t\n])\p{Cc}/gu, '');

/** A bar of progress goes back to the beginning of its line each time. */
const lastWritten = (text: string): string =>
  text.replace(/\r+\n/g, '\n').replace(/\r+$/gm, '').replace(/^.*\r/gm, '');
