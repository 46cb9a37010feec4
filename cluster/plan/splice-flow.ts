/** Adds and removes items of `[…]` and `{…}`, which may span several lines and have comments between their items. */
import type { YAMLMap, YAMLSeq } from 'yaml';
import { endOf, eolOf, lineEnd, lineStart, startOf } from './yaml-text.ts';

type Flow = YAMLMap | YAMLSeq;

/** The document must have been parsed with `keepSourceTokens`. */
const tokensBefore = ({ srcToken }: Flow, index: number) =>
  (srcToken?.type === 'flow-collection' && srcToken.items[index]?.start) || [];

const commaBefore = (flow: Flow, index: number): number | undefined =>
  tokensBefore(flow, index).find(({ type }) => type === 'comma')?.offset;

/** `flow` has at least one item. If the closing bracket is on a later line, the new item gets a line of its own. */
export function appendToFlow(text: string, flow: Flow, item: string): string {
  const last = flow.items.at(-1);
  const end = endOf(last);
  const closing = lineStart(text, endOf(flow) - 1);
  const comma = commaBefore(flow, flow.items.length);
  if (closing <= (comma ?? end)) return `${text.slice(0, end)}, ${item}${text.slice(end)}`;
  const indentAt = (position: number) => text.slice(lineStart(text, position)).search(/[^ ]/);
  const indent = ' '.repeat(Math.max(indentAt(startOf(last)), indentAt(startOf(flow)) + 2));
  const before = text.slice(0, end) + (comma === undefined ? ',' : '') + text.slice(end, closing);
  return before + indent + item + eolOf(text) + text.slice(closing);
}

/** Removes the item and one comma. An item that has its lines to itself takes them along. */
export function removeFromFlow(text: string, flow: Flow, index: number): string {
  const property = tokensBefore(flow, index).find(({ type }) => type === 'anchor' || type === 'tag');
  let [from, to] = [property?.offset ?? startOf(flow.items[index]), endOf(flow.items[index])];
  const comma = commaBefore(flow, index + 1) ?? commaBefore(flow, index);
  const rest = comma === undefined ? text : text.slice(0, comma) + text.slice(comma + 1);
  if (comma !== undefined && comma < from) [from, to] = [from - 1, to - 1];
  const [start, end] = [lineStart(rest, from), lineEnd(rest, to)];
  const [left, right] = [rest.slice(start, from), rest.slice(to, end)];
  const beginsLine = left.trim() === '';
  if (beginsLine && /^\s*(#|$)/.test(right)) return rest.slice(0, start) + rest.slice(end);
  const line = index === 0 || beginsLine ? left + right.replace(/^ +(?=[^ #])/, '') : left.trimEnd() + right;
  return rest.slice(0, start) + line + rest.slice(end);
}
