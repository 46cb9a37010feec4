/** Changes one place of a YAML text and leaves every other byte as it is. */
import { type Document, isAlias, isCollection, isMap, isScalar, isSeq, type Node, parseDocument } from 'yaml';
import { KfsError } from '../../base/errors.ts';
import { expandAliasesOf } from './aliases.ts';
import type { PlanPath } from './issue.ts';
import { appendToFlow, removeFromFlow } from './splice-flow.ts';
import {
  blockText,
  columnOf,
  endOf,
  eolOf,
  flowText,
  keyOf,
  lineEnd,
  lineStart,
  startOf,
} from './yaml-text.ts';

type Step = string | number;

export function setPath(text: string, path: PlanPath, value: unknown): string {
  const document = read(text);
  const holder = deepest(document, path);
  const rest = path.slice(holder.path.length);
  if (rest.length === 0) return setNode(text, path, holder.node, value);
  const nested = rest
    .slice(1)
    .reduceRight<unknown>((inner, step) => (typeof step === 'number' ? [inner] : { [step]: inner }), value);
  return insert(text, holder.node, holder.path, rest[0] as Step, nested);
}

/**
 * Removes a field or an item with the comments in its lines. Other comments stay, except a single line directly above
 * it for which `isOwn` is true.
 */
export function removePath(text: string, path: PlanPath, isOwn?: (comment: string) => boolean): string {
  const document = read(text);
  const holder = deepest(document, path.slice(0, -1));
  const step = path.at(-1) as Step;
  if (holder.path.length < path.length - 1 || childOf(holder.node, step) === undefined) return text;
  const { node } = holder;
  if (!isCollection(node)) return text;
  const leaving = childOf(node, step);
  const expanded = leaving ? expandAliasesOf(text, document, leaving) : text;
  if (expanded !== text) return removePath(expanded, path, isOwn);
  const index = isSeq(node) ? Number(step) : node.items.findIndex(pair => keyOf(pair) === String(step));
  if (node.flow) return removeFromFlow(text, node, index);
  if (node.items.length === 1) return removeLast(text, path, node);
  const [from, to] = linesOf(text, node, index);
  const above = lineStart(text, from - 1);
  const [, comment] = /^ *#(.*)\r?\n$/.exec(text.slice(above, from)) ?? [];
  const continues = /^ *#/.test(text.slice(lineStart(text, above - 1), above));
  return text.slice(0, comment && !continues && isOwn?.(comment) ? above : from) + text.slice(to);
}

/** An empty block cannot be written: an empty list is `[]`, an empty group goes as a whole. */
function removeLast(text: string, path: PlanPath, node: Node): string {
  const parent = path.slice(0, -1);
  if (parent.length > 0 && isMap(node) && typeof parent.at(-1) === 'string') return removePath(text, parent);
  return rewrite(text, parent, node, isSeq(node) ? [] : {});
}

function read(text: string): Document.Parsed {
  const document = parseDocument(text, { merge: true, keepSourceTokens: true });
  if (document.errors.length === 0) return document;
  throw new KfsError('refused', "the plan isn't valid YAML at the moment, so the form can't change it", {
    next: 'correct the plan in an editor (`kfs plan check` shows the line)',
  });
}

interface Holder {
  path: PlanPath;
  node: Node | null;
}

/** As far along the path as there is something. */
function deepest(document: Document.Parsed, path: PlanPath): Holder {
  let node: Node | null = document.contents;
  for (const [index, step] of path.entries()) {
    const child = childOf(node, step);
    if (child === undefined) return { path: path.slice(0, index), node };
    node = child;
    if (isAlias(node) && index < path.length - 1) throw aliased(path.slice(0, index + 1));
  }
  return { path, node };
}

const aliased = (path: PlanPath): KfsError =>
  new KfsError('refused', `${path.join('.')} is an alias (*) of another place in the plan`, {
    next: 'change this value in an editor',
  });

function childOf(node: Node | null, step: Step): Node | null | undefined {
  if (isSeq(node) && typeof step === 'number') return node.items[step] as Node | undefined;
  const pair = isMap(node) ? node.items.find(item => keyOf(item) === String(step)) : undefined;
  return pair && ((pair.value as Node | null) ?? null);
}

function setNode(text: string, path: PlanPath, node: Node | null, value: unknown): string {
  if (isSeq(node) && !node.flow && Array.isArray(value))
    return setItems(text, path, node.items.length, value);
  if (isMap(node) && value && typeof value === 'object' && !Array.isArray(value)) {
    const kept = node.items.map(keyOf).filter(key => !(key in value));
    const removed = kept.reduce((current, key) => removePath(current, [...path, key]), text);
    return Object.entries(value).reduce(
      (current, [key, inner]) => setPath(current, [...path, key], inner),
      removed,
    );
  }
  return rewrite(text, path, node, value);
}

/** A list written line by line stays so: items are replaced, added at the end, or removed from the end. */
function setItems(text: string, path: PlanPath, length: number, values: unknown[]): string {
  const surplus = Array.from(
    { length: Math.max(0, length - values.length) },
    (_, index) => length - 1 - index,
  );
  const shorter = surplus.reduce((current, index) => removePath(current, [...path, index]), text);
  return values.reduce<string>((current, value, index) => setPath(current, [...path, index], value), shorter);
}

/** In one line, in place of the node. */
function rewrite(text: string, path: PlanPath, node: Node | null, value: unknown): string {
  const [start, end] = node?.range ?? [0, 0];
  if (!node || path.length === 0) {
    const before = isCollection(node) ? text.slice(0, start) : text; // a text of nothing but comments keeps them
    return `${before}${blockText(value, 0, eolOf(text))}`;
  }
  const written =
    isScalar(node) && node.type?.startsWith('QUOTE') && typeof value === 'string'
      ? requoted(text[start], value)
      : flowText(value);
  if (isCollection(node) && !node.flow) return replaceBlock(text, path, node, written);
  const gap = start === end && /\S/.test(text[start - 1] ?? ' ') ? ' ' : '';
  return text.slice(0, start) + gap + written + text.slice(end);
}

/** The value moves up behind its key; comments between the key and what was there stay. */
function replaceBlock(text: string, path: PlanPath, node: Node, written: string): string {
  const { node: map } = deepest(read(text), path.slice(0, -1));
  const pair = isMap(map) ? map.items.find(item => keyOf(item) === String(path.at(-1))) : undefined;
  const colon = text.indexOf(':', (pair?.key as Node | undefined)?.range?.[1] ?? 0) + 1;
  const between = text.slice(colon, lineStart(text, node.range?.[0] ?? 0));
  const kept = between.includes('#') ? between : eolOf(text);
  return `${text.slice(0, colon)} ${written}${kept}${text.slice(lineEnd(text, endOf(node)))}`;
}

const requoted = (quote: string | undefined, value: string): string =>
  quote === "'" && !/[\n\r]/.test(value) ? `'${value.replaceAll("'", "''")}'` : JSON.stringify(value);

function insert(text: string, holder: Node | null, path: PlanPath, step: Step, value: unknown): string {
  const eol = eolOf(text);
  if (!isCollection(holder) || holder.items.length === 0) {
    const whole = typeof step === 'number' ? [value] : { [step]: value };
    const block = path.length === 1 && !flat(value);
    return block ? asBlock(text, holder, whole, eol) : rewrite(text, path, holder, whole);
  }
  if (holder.flow)
    return appendToFlow(
      text,
      holder,
      isSeq(holder) ? flowText(value) : `${flowText(step)}: ${flowText(value)}`,
    );
  const column = columnOf(text, dashOf(holder, 0) ?? startOf(holder.items[0]));
  const lines = isSeq(holder) ? blockText([value], column, eol) : blockText({ [step]: value }, column, eol);
  const end = lineEnd(text, endOf(holder));
  // Comments that are indented below the last item belong to it.
  const at = end + new RegExp(`^( {${column + 1},}#[^\\n]*\\n?)*`).exec(text.slice(end))![0].length;
  const before = text.slice(0, at);
  return `${before}${before.endsWith('\n') || before === '' ? '' : eol}${lines}${text.slice(at)}`;
}

const flat = (value: unknown): boolean => value === null || typeof value !== 'object' || Array.isArray(value);

/** `machines: []` becomes a list written line by line. */
function asBlock(text: string, node: Node | null, value: unknown, eol: string): string {
  const [start, end] = node?.range ?? [0, 0];
  return `${text.slice(0, start).trimEnd()}${eol}${blockText(value, 2, eol)}${text.slice(lineEnd(text, end))}`;
}

/** The dash of a list's item. It can be on an earlier line than the value, for example with an anchor behind it. */
function dashOf({ srcToken }: Node, index: number): number | undefined {
  if (srcToken?.type !== 'block-seq') return undefined;
  return srcToken.items.flatMap(({ start }) => start).filter(({ type }) => type === 'seq-item-ind')[index]
    ?.offset;
}

function linesOf(text: string, node: Node, index: number): [number, number] {
  const items = (node as unknown as { items: unknown[] }).items;
  const start = dashOf(node, index) ?? startOf(items[index]);
  const end = lineEnd(text, endOf(items[index]));
  const from = lineStart(text, start);
  const sharesDash = isMap(node) && /-\s*$/.test(text.slice(from, start));
  if (sharesDash) return [start, startOf(items[index + 1])]; // the next field moves up behind the dash
  return [from, end];
}
