/** A YAML text with its positions: where in the file is the value at a path? */
import {
  type Alias,
  type Document,
  isAlias,
  isMap,
  isPair,
  isScalar,
  isSeq,
  LineCounter,
  type Node,
  type Pair,
  parseDocument,
  visit,
  YAMLParseError,
  type YAMLWarning,
} from 'yaml';
import type { Place } from './errors.ts';
import { type Unseen, wrongCoding } from './saved-text.ts';

/** Such as `['machines', 0, 'mac']`. */
export type YamlPath = (string | number)[];

export interface YamlIssue {
  path: YamlPath;
  place: Place;
  what: string;
  next: string;
}

/** `machines[0].mac`, as people write it. */
export const formatPath = (path: YamlPath): string =>
  path.reduce<string>(
    (text, step) => (typeof step === 'number' ? `${text}[${step}]` : text ? `${text}.${step}` : step),
    '',
  );

/** Enough for a thousand machines to share their values, and too few for aliases that multiply each other. */
export const MAX_ALIASES = 10_000;

export interface Source {
  file: string;
  document: Document.Parsed;
  lines: LineCounter;
  aliases: Map<Alias, Node | undefined>;
  /** Plain data; undefined when the text is not YAML. */
  data: unknown;
  issues: YamlIssue[];
}

export function readSource(text: string, file: string): Source {
  const lines = new LineCounter();
  const options = {
    lineCounter: lines,
    prettyErrors: false,
    version: '1.2',
    merge: true,
    uniqueKeys: false,
  } as const;
  const document = parseDocument(text, options);
  noteDuplicateKeys(document);
  const source: Source = { file, document, lines, aliases: new Map(), data: undefined, issues: [] };
  const unreadable = wrongCoding(text);
  if (unreadable) {
    source.issues.push(issueAt(source, unreadable));
    return source;
  }
  const problems = [...document.errors, ...document.warnings].sort((one, other) => one.pos[0] - other.pos[0]);
  // A key that is there twice stands for itself; from any other mistake most that follow only follow.
  const first = problems.findIndex(({ code }) => code !== 'DUPLICATE_KEY');
  for (const problem of first < 0 ? problems : problems.slice(0, first + 1))
    source.issues.push(issueAt(source, { offset: problem.pos[0], ...wordsFor(problem, text) }));
  if (source.issues.length === 0) readData(source);
  return source;
}

/** The library compares each key with all before it, which takes minutes for a large file. */
function noteDuplicateKeys(document: Document.Parsed): void {
  const nodes: unknown[] = [document.contents];
  for (const node of nodes) {
    if (isPair(node)) nodes.push(node.value);
    if (isMap(node) || isSeq(node)) for (const item of node.items) nodes.push(item);
    const seen = new Set<unknown>();
    for (const { key } of isMap(node) ? node.items : []) {
      if (!isScalar(key)) continue;
      const at = startOf(key) ?? 0;
      if (seen.has(key.value))
        document.errors.push(new YAMLParseError([at, at + 1], 'DUPLICATE_KEY', 'Map keys must be unique'));
      seen.add(key.value);
    }
  }
}

/** A value that YAML takes for something else by its first character, such as the `[HOST]:PORT …` of `ssh-keyscan`. */
const NEEDS_QUOTES = /^[\s-]*\w+: +(\[(?=[^\]\n]*\]:?[^\s,\]}])|[@%`])/;

function wordsFor(
  { code, message, pos }: YAMLParseError | YAMLWarning,
  text: string,
): { what: string; next: string } {
  if (code === 'MULTIPLE_DOCS')
    return {
      what: 'these three dashes begin a second document',
      next: 'keep only one document in the file',
    };
  const [, first] = NEEDS_QUOTES.exec(text.slice(text.lastIndexOf('\n', pos[0]) + 1)) ?? [];
  const next = first
    ? `put the value in quotes, because it begins with ${first}`
    : 'correct the line (check its indentation, colons, and quotes)';
  return { what: `this isn't valid YAML: ${message.replace(/\.?$/, '')}`, next };
}

/** An issue that belongs to a place of the text, and to no value. */
export const issueAt = (source: Source, { offset, what, next }: Unseen): YamlIssue => ({
  path: [],
  place: placeAt(source, offset),
  what,
  next,
});

/** Aliases are resolved here, and may be wrong here. */
function readData(source: Source): void {
  try {
    source.aliases = aliasTargets(source.document);
    source.data = source.document.toJS({ maxAliasCount: MAX_ALIASES });
  } catch (error) {
    const what = `this isn't valid YAML: ${error instanceof Error ? error.message : String(error)}`;
    const [unresolved] = [...source.aliases].find(([, target]) => !target) ?? [];
    source.issues.push({
      path: [],
      place: placeAt(source, unresolved?.range?.[0] ?? 0),
      what,
      next: 'write the value instead of the alias',
    });
  }
}

/** Resolves all aliases in one pass. The library's `resolve` walks the whole document for each one. */
export function aliasTargets(document: Document): Map<Alias, Node | undefined> {
  const anchors = new Map<string, Node>();
  const targets = new Map<Alias, Node | undefined>();
  visit(document, {
    Node(_key, node) {
      if (isAlias(node)) targets.set(node, anchors.get(node.source));
      else if (node.anchor) anchors.set(node.anchor, node);
    },
  });
  return targets;
}

function placeAt(source: Source, offset: number): Place {
  const { line, col } = source.lines.linePos(offset);
  return { file: source.file, line: Math.max(1, line), column: Math.max(1, col) };
}

/**
 * The place of the value at a path; of its key when `at` is `key`. A value that is not there has the place of
 * what it is missing from.
 */
export function placeOf(source: Source, path: YamlPath, at: 'value' | 'key' = 'value'): Place {
  let node: Node | null = source.document.contents;
  let offset = startOf(node);
  for (const [index, step] of path.entries()) {
    const found = childOf(source, node, step);
    if (!found) break;
    const key = startOf(found.key) ?? startOf(found.value);
    const value = startOf(found.value) ?? key;
    const asKey =
      index === path.length - 1
        ? at === 'key'
        : !isMap(found.value) || isMissing(found.value, path[index + 1]);
    offset = (asKey ? key : value) ?? offset;
    node = found.value;
  }
  return placeAt(source, offset ?? 0);
}

interface Found {
  key: Node | null;
  value: Node | null;
}

function childOf(source: Source, node: Node | null, step: string | number): Found | undefined {
  const target = isAlias(node) ? (source.aliases.get(node) ?? null) : node;
  if (isSeq(target) && typeof step === 'number') {
    const item = target.items[step] as Node | undefined;
    return item ? { key: null, value: item } : undefined;
  }
  if (!isMap(target)) return undefined;
  const pair = target.items.find(item => isScalar(item.key) && String(item.key.value) === String(step));
  return pair ? ({ key: pair.key, value: pair.value } as Pair<Node, Node | null>) : undefined;
}

const isMissing = (node: Node | null, step: string | number | undefined): boolean =>
  isMap(node) && typeof step === 'string' && !node.has(step);

const startOf = (node: Node | null): number | undefined => node?.range?.[0];
