/** How page and terminal show a line of evidence and its time. THE BROWSER IMPORTS THIS FILE. */
import type { Quote } from './model.ts';

/** A line of up to this length is always shown whole. */
const SHORT = 200;

export interface Piece {
  text: string;
  isMarked: boolean;
}

export const isLong = ({ line, marks }: Quote): boolean => line.length > SHORT && marks.length > 0;

/** Unless it's wanted `whole`, a long line keeps only its marked parts. */
export function piecesOf(quote: Quote, whole: boolean): Piece[] {
  const { line, marks } = quote;
  const edges = [0, ...marks.flat(), line.length];
  const pieces = edges
    .slice(1)
    .map((end, at) => ({ text: line.slice(edges[at], end), isMarked: at % 2 === 1 }));
  const isCut = !whole && isLong(quote);
  return pieces
    .filter(({ text }) => text !== '')
    .map(piece => (isCut && !piece.isMarked && piece.text.length > 3 ? { ...piece, text: ' … ' } : piece));
}

export const sourceOf = ({ source, machine }: Quote): string =>
  machine ? `${source} on ${machine}` : source;

export const secondsOf = (ms: number): string => `${(ms / 1000).toFixed(3)} s`;
