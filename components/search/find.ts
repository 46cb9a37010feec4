/** From what a reader types to places in the book, with Pagefind's index and the rows of What can go wrong. */
import type { Trouble } from '../../runner/book/manifest.ts';
import { matchTroubles, plainText } from '../../runner/book/match-troubles.ts';

interface Excerpt {
  url: string;
  /** HTML: escaped text, with `<mark>` around the words that match. */
  excerpt: string;
}
interface Fragment extends Excerpt {
  content: string;
  meta: { title?: string; description?: string };
  sub_results: (Excerpt & { title: string; locations: number[] })[];
}
interface Result {
  id: string;
  data(): Promise<Fragment>;
}

/** The part of `pagefind.js` that we use. */
export interface Pagefind {
  options(options: object): Promise<void>;
  search(query: string | null, options?: { filters: Record<string, string> }): Promise<{ results: Result[] }>;
}

export interface Hit extends Excerpt {
  title: string;
  /** The heading within the page, if the words are below one. */
  section?: string;
}

export interface Found {
  /** Words that the book doesn't contain. The hits are for the others. */
  unknown: string[];
  /** Words that were left out, because no page has them together with the others. */
  dropped: string[];
  /** Each fetches its text when it's called. */
  hits: (() => Promise<Hit>)[];
}

/** A page's title and standfirst say what it's about, and so count more than its text. */
export const RANKING = {
  pageLength: 0.1,
  termFrequency: 0.1,
  termSaturation: 2,
  termSimilarity: 9,
  metaWeights: { title: 8, description: 8 },
};

/** The words of a question that say nothing about its subject. */
const FILLERS = new Set('a an the what is are does do how i to can my of why where'.split(' '));

/** The rows that quote a pasted message come first. `base` ends with a slash. */
export async function find(
  pagefind: Pagefind,
  troubles: Trouble[],
  base: string,
  query: string,
): Promise<Found> {
  const rows = matchTroubles(troubles, query).map(({ id, seen, means }) => async () => ({
    url: `${base}trouble/#${id}`,
    title: 'Troubleshooting',
    section: plainText(seen),
    excerpt: plainText(means).replaceAll('&', '&amp;').replaceAll('<', '&lt;'),
  }));
  const found = await findWords(pagefind, query);
  return rows.length > 0 ? { unknown: [], dropped: [], hits: [...rows, ...found.hits] } : found;
}

async function findWords(pagefind: Pagefind, query: string): Promise<Found> {
  const typed = query
    .toLowerCase()
    .replace(/\?\s*$/, '')
    .split(/\s+/)
    .filter(Boolean);
  const isPhrase = /^".+"$/.test(query.trim());
  const telling = typed.filter(word => isPhrase || !FILLERS.has(word));
  const words = telling.length > 0 ? telling : typed;
  const known = await Promise.all(words.map(word => isPhrase || isInBook(pagefind, word)));
  const unknown = words.filter((_, index) => !known[index]);
  if (unknown.length === words.length) return { unknown, dropped: [], hits: [] };
  const wanted = words.filter((_, index) => known[index]);
  const kept = isPhrase ? wanted : await mostWordsTogether(pagefind, wanted);
  const subject = kept.join(' ');
  const [defined, headed, found] = await Promise.all([
    pagefind.search(null, { filters: { term: subject } }),
    isPhrase ? [] : namedAfter(pagefind, typed.join(' ')),
    pagefind.search(subject),
  ]);
  const results = Map.groupBy([...defined.results, ...headed, ...found.results], ({ id }) => id);
  const hits = [...results.values()].map(
    same => async () => hitOf(await Promise.all(same.map(result => result.data())), typed.join(' ')),
  );
  return { unknown, dropped: wanted.filter(word => !kept.includes(word)), hits };
}

/** Pagefind needs all words on one page. */
async function mostWordsTogether(pagefind: Pagefind, words: string[]): Promise<string[]> {
  const pagesWith = async (text: string) => (await pagefind.search(text)).results.map(({ id }) => id);
  if (words.length < 2 || (await pagesWith(words.join(' '))).length > 0) return words;
  return wordsOfBestPage(
    new Map(await Promise.all(words.map(async word => [word, await pagesWith(word)] as const))),
  );
}

/**
 * The words of the page that has the most to say about them, given each word's pages. A rare word counts more than a
 * common one. One with a digit counts little, because it's usually the reader's own name or address.
 */
export function wordsOfBestPage(pagesByWord: Map<string, string[]>): string[] {
  const pages = [...new Set([...pagesByWord.values()].flat())];
  const weightOf = (word: string) =>
    Math.log(1 + pages.length / pagesByWord.get(word)!.length) * (/\d/.test(word) ? 0.1 : 1);
  const total = (words: string[]) => words.reduce((sum, word) => sum + weightOf(word), 0);
  const choices = pages.map(page =>
    [...pagesByWord.keys()].filter(word => pagesByWord.get(word)!.includes(page)),
  );
  return choices.sort((a, b) => total(b) - total(a))[0] ?? [];
}

/**
 * The pages whose title, description, or heading contains these very words, the closest name first. Pagefind gives a
 * heading little more weight than text.
 */
async function namedAfter(pagefind: Pagefind, phrase: string): Promise<Result[]> {
  const searches = await Promise.all([pagefind.search(phrase), pagefind.search(`"${phrase}"`)]);
  const results = searches.flatMap(search => search.results.slice(0, 8));
  const scored = await Promise.all(
    results.map(async result => ({ result, score: closeness(await result.data(), phrase) })),
  );
  return scored
    .filter(({ score }) => score > 0)
    .sort((a, b) => b.score - a.score)
    .map(({ result }) => result);
}

/** From 0 to 1: how clearly the page's own title, a heading, or its description names the phrase as its subject. */
function closeness(
  { meta: { title = '', description = '' }, sub_results }: Fragment,
  phrase: string,
): number {
  const telling = (text: string) =>
    letters(text)
      .split(/\s+/)
      .filter(word => !FILLERS.has(word));
  const wanted = telling(phrase);
  const share = (name: string): number => {
    if (!isHeaded({ title: name }, phrase)) return 0;
    const words = telling(name);
    const opens = words[0] === wanted[0];
    return Math.min(1, Math.max(wanted.length / (words.length || 1), opens ? 0.6 : 0));
  };
  const own = share(title.replace(/^.*?: /, ''));
  const headings = sub_results.map(section => 0.9 * share(section.title));
  return Math.max(own && 0.8 + 0.2 * own, share(description) && 0.5, ...headings);
}

const isHeaded = ({ title }: { title: string }, phrase: string): boolean =>
  letters(title).includes(letters(phrase));

/** For a word that it lacks, Pagefind takes the longest beginning that it has: `-D` for "dashboard". */
async function isInBook(pagefind: Pagefind, word: string): Promise<boolean> {
  if (letters(word) === '' || (await pagefind.search(`"${word}"`)).results.length > 0) return true;
  // The reader may not have typed the whole word yet.
  const { results } = await pagefind.search(word);
  const best = await Promise.all(results.slice(0, 3).map(result => result.data()));
  return best.some(({ content, meta }) => letters(`${meta.title} ${content}`).includes(letters(word)));
}

const letters = (text: string): string =>
  text
    .normalize('NFD')
    .toLowerCase()
    .replace(/[^\p{L}\p{N}\s]/gu, '');

/**
 * Leads to the section with the shortest heading that contains these words, or else with the most matches.
 * It takes the page as each search has found it, because a search for a phrase reports only the first match.
 */
function hitOf(fragments: Fragment[], phrase: string): Hit {
  const { url, excerpt, meta, sub_results } = fragments[0]!;
  const title = meta.title ?? url;
  const ranked = sub_results.toSorted((a, b) => b.locations.length - a.locations.length);
  const headed = fragments.flatMap(each => each.sub_results).filter(section => isHeaded(section, phrase));
  const best = headed.toSorted((a, b) => a.title.length - b.title.length)[0] ?? ranked[0];
  if (!best || best.url === url || best.url.endsWith('#_top'))
    return { url, title, excerpt: best?.excerpt ?? excerpt };
  return { url: best.url, title, section: best.title, excerpt: best.excerpt };
}
