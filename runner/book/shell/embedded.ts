/**
 * The texts in other languages that a step holds: here-documents, and quoted programs for `sh -c`, `ssh`, and
 * `python3 -c`. The page highlights each in its own language, and lint gives the programs to their linters.
 */
import { parseShell } from './parse.ts';
import { programOf } from './program.ts';
import { type Command, commandsOf, type Word } from './tree.ts';

/** `settings` is any other file: a unit, or lines of words, with comments after `#`. */
export type Language = 'bash' | 'sh' | 'python' | 'yaml' | 'json' | 'toml' | 'nftables' | 'settings';

export interface Embedded {
  language: Language;
  /** The offset of its first character in the step. */
  at: number;
  /** As written in the step. */
  text: string;
  /** The step's shell expands variables and backslashes in it. */
  expands: boolean;
  /** A shell program that ends at its first failure, as with `sh -ec`. */
  exitsOnError?: boolean;
}

const BY_FIRST_LINE: [RegExp, Language][] = [
  [/^#!.*\bpython3?\b/, 'python'],
  [/^#!.*\bbash\b/, 'bash'],
  [/^#!.*\bsh\b/, 'sh'],
];

/** Tried on each word of the command: the program that reads the text, or the file that it's written to. */
const BY_WORD: [RegExp, Language][] = [
  [/^python3?$|\.py$/, 'python'],
  [/^bash$/, 'bash'],
  [/^sh$|\.sh$/, 'sh'],
  [/\.(ya?ml|kubeconfig)$/, 'yaml'],
  [/\.json$/, 'json'],
  [/\.toml$/, 'toml'],
  [/^nft$|\.nft$/, 'nftables'],
];

const BY_CONTENT: [RegExp, Language][] = [
  [/^apiVersion:/m, 'yaml'],
  [/^\s*\{\s*"/, 'json'],
];

/** In the order of the text. One that lies within another isn't listed. */
export function embeddedIn(text: string): Embedded[] {
  const all = [...commandsOf(parseShell(text))]
    .flatMap(command => [...hereDocuments(command), ...quotedPrograms(command)])
    .sort((a, b) => a.at - b.at);
  return all.filter(one => !all.some(outer => outer.at < one.at && one.at < outer.at + outer.text.length));
}

function hereDocuments({ redirects, words }: Command): Embedded[] {
  return redirects.flatMap(({ hereDocument }) => {
    if (!hereDocument) return [];
    const { at, body, quoted } = hereDocument;
    const language =
      firstMatch(BY_FIRST_LINE, [body]) ??
      firstMatch(
        BY_WORD,
        words.map(word => word.value),
      ) ??
      firstMatch(BY_CONTENT, [body]) ??
      'settings';
    return [{ language, at, text: body, expands: !quoted }];
  });
}

const firstMatch = (rules: [RegExp, Language][], texts: string[]): Language | undefined =>
  rules.find(([pattern]) => texts.some(text => pattern.test(text)))?.[1];

export type ProgramKind = Pick<Embedded, 'exitsOnError'> & { language: 'bash' | 'sh' | 'python' };

/** ssh gives its command to the login shell. */
const REMOTE: ProgramKind = { language: 'bash' };

/** The kind of program that follows `interpreter option`, as in `sh -ec`. */
export function programAfter(interpreter = '', option = ''): ProgramKind | undefined {
  if (!/^-[a-z]*c$/.test(option)) return undefined;
  const name = interpreter.split('/').at(-1);
  if (name === 'python3') return { language: 'python' };
  return name === 'sh' || name === 'bash'
    ? { language: name, exitsOnError: option.includes('e') }
    : undefined;
}

/** Only programs in one pair of single quotes. Any other is put together when the step runs. */
function quotedPrograms(command: Command): Embedded[] {
  const { words } = command;
  const remote = programOf(command)?.name === 'ssh' ? words.at(-1) : undefined;
  return words.flatMap((word, index) => {
    const given =
      programAfter(words[index - 2]?.value, words[index - 1]?.value) ?? (word === remote && REMOTE);
    return given && isLiteral(word) ? [{ ...given, at: word.at + 1, text: word.value, expands: false }] : [];
  });
}

const isLiteral = ({ raw }: Word): boolean => /^'[^']+'$/.test(raw);

export interface Expansion {
  /** Within the embedded text. */
  at: number;
  text: string;
  /** A backslash that the shell removes, with the character that it protects. Otherwise, a value is inserted. */
  isEscape: boolean;
}

const EXPANSION = /\\[\\$`]|\$(?:\w+|\{[^}\n]*\}|\((?:[^()]|\((?:[^()]|\([^()]*\))*\))*\))/g;

/** What the step's shell replaces before it passes the text on. */
export const expansionsIn = ({ text, expands }: Embedded): Expansion[] =>
  (expands ? [...text.matchAll(EXPANSION)] : []).map(match => ({
    at: match.index,
    text: match[0],
    isEscape: match[0].startsWith('\\'),
  }));

/** A text, and for each of its characters and its end, the offset in the step from which it came. */
export interface Traced {
  text: string;
  origins: number[];
}

/** The text as its reader receives it, with `value` in place of everything that the step's shell inserts. */
export function received(embedded: Embedded, value: string): Traced {
  const result: Traced = { text: '', origins: [] };
  let done = 0;
  const keep = (end: number): void => {
    result.text += embedded.text.slice(done, end);
    while (done < end) result.origins.push(embedded.at + done++);
  };
  for (const { at, text, isEscape } of expansionsIn(embedded)) {
    keep(at);
    const inserted = isEscape ? text.slice(1) : value;
    result.text += inserted;
    result.origins.push(...Array.from(inserted, () => embedded.at + at + (isEscape ? 1 : 0)));
    done += text.length;
  }
  keep(embedded.text.length);
  result.origins.push(embedded.at + done);
  return result;
}
