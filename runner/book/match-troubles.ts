/**
 * Finds the rows of What can go wrong for a message, whatever names and numbers it has. The page Troubleshooting, the
 * search, and the advice below a failed step all use this. A wrong cause is worse than none.
 */
import type { Span, Trouble } from './manifest.ts';
import {
  FEWEST_LETTERS,
  isCommand,
  isMessage,
  lettersIn,
  normal,
  placesOf,
  tellingLettersIn,
} from './quotations.ts';

const MOST_ROWS = 3;
/** Of a long output, only the end says why it failed. */
const MOST_CHARACTERS = 8000;
/** Its rows hold anywhere, while a chapter's row assumes that the reader is in that chapter. */
const COMMON_PAGE = 'appendices/messages';

/** Where a step has failed. */
export interface Origin {
  page: string;
  /** All pages of its chapter. */
  pages: string[];
}

interface Match {
  trouble: Trouble;
  /** The positions in the text that the row quotes. */
  covered: Set<number>;
  letters: number;
  /** Of these letters, those that aren't in stock words. */
  telling: number;
  hasMessage: boolean;
  /** It quotes a phrase, if only a stock one, and not just a word that says where to look. */
  hasPhrase: boolean;
}

export const plainText = (spans: Span[]): string => spans.map(({ text }) => text).join('');

/** The best rows first. A stock phrase or a number alone finds a row only on the failed step's own page. */
export function matchTroubles(troubles: Trouble[], output: string, origin?: Origin): Trouble[] {
  const text = normal(output.slice(-MOST_CHARACTERS));
  const isOwn = ({ trouble }: Match) => trouble.page === origin?.page;
  const isCommon = ({ trouble }: Match) => trouble.page === COMMON_PAGE;
  const leads = (match: Match) => isOwn(match) && match.hasMessage;
  const matches = troubles
    .flatMap(trouble => matchOf(trouble, text) ?? [])
    .filter(match => match.hasMessage || (isOwn(match) && match.hasPhrase));
  const byClaim = byHighest(
    leads,
    ({ letters }) => letters,
    isOwn,
    ({ trouble }) => origin?.pages.includes(trouble.page) ?? false,
    isCommon,
    // The words around a quotation are conditions, which we can't test.
    ({ trouble }) => -lettersIn(plainText(trouble.seen.filter(span => !isQuotation(span)))),
  );
  // Of the rows that quote the same words, only those with the best claim to them stay.
  const kept: Match[] = [];
  for (const match of matches.toSorted(byClaim))
    if (!kept.some(better => byClaim(better, match) < 0 && explains(better, match, text))) kept.push(match);
  // The common page lists causes before their symptoms, so its rows keep their order.
  const common = matches.filter(match => isCommon(match) && kept.includes(match));
  return kept
    .sort(byHighest(leads, ({ telling }) => telling))
    .slice(0, MOST_ROWS)
    .map(match => (isCommon(match) ? common.shift()! : match).trouble);
}

const isQuotation = ({ text, code, emphasis }: Span): boolean =>
  Boolean(code || emphasis) && !isCommand(text);

function matchOf(trouble: Trouble, text: string): Match | undefined {
  const quotations = trouble.seen
    .filter(isQuotation)
    .map(span => ({ span, places: placesOf(span.text, text) }));
  const found = quotations.filter(({ places }) => places.length > 0);
  if (found.length === 0) return undefined;
  const covered = new Set<number>();
  for (const [start, end] of found.flatMap(({ places }) => places))
    for (let at = start; at < end; at++) covered.add(at);
  const quoted = only(text, at => covered.has(at));
  // `bind: address already in use` and `6443` say little each, but enough together. Plain words never do.
  const isComplete =
    found.length > 1 &&
    found.length === quotations.length &&
    found.some(({ span }) => /\P{L}/u.test(span.text));
  const hasMessage = isComplete || found.some(({ span }) => isMessage(span.text, span === trouble.seen[0]));
  const letters = lettersIn(quoted);
  const hasPhrase =
    letters >= FEWEST_LETTERS &&
    found.some(({ span }) => span === trouble.seen[0] || span.text.includes(' '));
  return { trouble, covered, letters, telling: tellingLettersIn(quoted), hasMessage, hasPhrase };
}

/** Whether the better row already quotes nearly all of the other's words. A page may give several causes for the same. */
function explains(better: Match, other: Match, text: string): boolean {
  if (better.trouble.page === other.trouble.page && better.letters === other.letters) return false;
  return lettersIn(only(text, at => other.covered.has(at) && !better.covered.has(at))) < FEWEST_LETTERS;
}

const only = (text: string, isKept: (at: number) => boolean): string =>
  text.replace(/./g, (character, at) => (isKept(at) ? character : ' '));

/** Each measure decides only if those before it are equal. */
const byHighest =
  (...measures: ((match: Match) => number | boolean)[]) =>
  (one: Match, other: Match): number =>
    measures.map(measure => Number(measure(other)) - Number(measure(one))).find(Boolean) ?? 0;
