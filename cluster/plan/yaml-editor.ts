/** Changes a YAML text through its document, so that comments, order, and quotes stay. Spacing becomes the library's. */
import { isDeepStrictEqual } from 'node:util';
import {
  type Document,
  isAlias,
  isCollection,
  isMap,
  isNode,
  isPair,
  isScalar,
  isSeq,
  type Node,
  parseDocument,
  YAMLMap,
  YAMLSeq,
} from 'yaml';
import { KfsError } from '../../base/errors.ts';
import { MAX_ALIASES } from '../../base/yaml-source.ts';
import { expandAliasesOf } from './aliases.ts';
import type { PlanPath } from './issue.ts';
import { nodeOf, STYLE } from './yaml-text.ts';

type Collection = YAMLMap | YAMLSeq;

const joined = (...comments: (string | null | undefined)[]) => comments.filter(Boolean).join('\n') || null;

/** The node that has the comment above a field or an item. */
const headOf = (item: unknown) => (isPair(item) ? item.key : item) as Node | undefined;

/** The library indents all comments that follow an indented one, also those that introduce the next top-level field. */
const withHeadings = (text: string, unindented: Set<string>): string =>
  text.replace(/(?:^ *(?:#.*)?\n)+(?=(.?))/gm, (lines, next) =>
    /\W/.test(next)
      ? lines
      : lines.replace(/^ +(#.*)/gm, (line, bare) => (unindented.has(bare) ? bare : line)),
  );

export class YamlEditor {
  readonly #written: string;
  /** What the positions of the nodes refer to. */
  readonly #text: string;
  readonly #document: Document;
  #hasChanged = false;

  constructor(written: string) {
    this.#written = written;
    this.#text = written.replace(/^\ufeff/, '').replaceAll('\r\n', '\n');
    this.#document = parseDocument(this.#text, { merge: true });
    try {
      if (this.#document.errors.length > 0) throw this.#document.errors[0];
      this.data();
    } catch (cause) {
      throw new KfsError('refused', "the plan isn't valid YAML at the moment, so it can't be changed", {
        next: 'correct the plan in an editor (`kfs plan check` shows the line)',
        cause,
      });
    }
  }

  toString(): string {
    if (!this.#hasChanged) return this.#written;
    const body = withHeadings(this.#document.toString(STYLE), new Set(this.#text.match(/^#.*/gm)));
    const text = (this.#written.startsWith('\ufeff') ? '\ufeff' : '') + body;
    return this.#written.includes('\r\n') ? text.replaceAll('\n', '\r\n') : text;
  }

  data(): unknown {
    return this.#document.toJS({ maxAliasCount: MAX_ALIASES });
  }

  /** A list or a group is set item by item, so that the comments inside it stay. */
  set(path: PlanPath, value: unknown): void {
    const node = this.#at(path);
    const isList = Array.isArray(value);
    if (isCollection(node) && value && typeof value === 'object' && isSeq(node) === isList) {
      for (const [key, inner] of Object.entries(value))
        this.set([...path, isList ? Number(key) : key], inner);
      const keys = node.items.map((item, index) => (isPair(item) ? String(item.key) : index));
      for (const [index, key] of [...keys.entries()].reverse())
        if (!(key in value)) this.#delete(node, index);
    } else if (!isNode(node) || !isDeepStrictEqual(node.toJS(this.#document), value)) {
      this.#put(path, nodeOf(value));
    }
  }

  /**
   * Removes a field or an item with the comments in its lines, and a group with its last field. Other comments stay,
   * except a single line directly above it for which `isOwn` is true.
   */
  remove(path: PlanPath, isOwn?: (comment: string) => boolean): void {
    const [node, above] = [this.#at(path), path.slice(0, -1)];
    const holder = this.#at(above);
    if (!node || !isCollection(holder)) return;
    const index = holder.items.findIndex(item => (isPair(item) ? item.value : item) === node);
    const head = index === 0 && isSeq(holder) && !holder.flow ? holder : headOf(holder.items[index])!;
    if (/^.+$/.test(head.commentBefore ?? '') && isOwn?.(head.commentBefore!)) head.commentBefore = null;
    this.#delete(holder, index);
    if (isMap(holder) && !holder.flow && holder.items.length === 0 && typeof above.at(-1) === 'string')
      this.remove(above);
  }

  #at(path: PlanPath): unknown {
    for (let length = 1; length < path.length; length++)
      if (isAlias(this.#document.getIn(path.slice(0, length), true)))
        throw new KfsError(
          'refused',
          `${path.slice(0, length).join('.')} is an alias (*) of another place in the plan`,
          {
            next: 'change this value in an editor',
          },
        );
    return this.#document.getIn(path, true);
  }

  /** The new node takes over the comments and the anchor of the old one. */
  #put(path: PlanPath, node: Node): void {
    const [old, above, step] = [this.#at(path), path.slice(0, -1), path.at(-1)];
    if (isNode(old)) {
      if (isCollection(old)) while (old.items.length > 0) this.#delete(old, 0);
      const { comment, commentBefore, spaceBefore, anchor, range } = old;
      Object.assign(node, { comment, commentBefore, spaceBefore, anchor, range });
      if (isScalar(old) && isScalar(node) && old.type?.startsWith('QUOTE')) node.type = old.type;
    }
    this.#hasChanged = true;
    if (step === undefined) {
      this.#document.contents = node;
      return;
    }
    if (!isCollection(this.#at(above)))
      this.#put(above, typeof step === 'number' ? new YAMLSeq() : new YAMLMap());
    const holder = this.#at(above) as Collection;
    if (holder.items.length === 0 && isMap(node)) holder.flow = false;
    if (isSeq(holder)) holder.set(Math.min(Number(step), holder.items.length), node);
    else holder.set(nodeOf(step), node);
  }

  #delete(holder: Collection, index: number): void {
    const item = holder.items[index];
    const node = isPair(item) ? item.value : item;
    if (isNode(node)) expandAliasesOf(this.#document, node);
    const head = headOf(item)!;
    const inner = isPair(item) && isNode(node) ? node.commentBefore : null;
    const kept = joined(head.commentBefore, inner, this.#commentsBelow(node));
    holder.items.splice(index, 1);
    this.#hasChanged = true;
    const next = headOf(holder.items[index]);
    if (!next) holder.comment = joined(kept, holder.comment);
    else {
      next.commentBefore = joined(kept, next.commentBefore);
      next.spaceBefore = index > 0 && (head.spaceBefore || next.spaceBefore);
    }
  }

  /** The library gives the comments below a node's last line to that node, together with the one in that line. */
  #commentsBelow(node: unknown): string | null {
    if (isPair(node)) return this.#commentsBelow(node.value);
    if (!isNode(node)) return null;
    if (isCollection(node) && !node.flow) return joined(this.#commentsBelow(node.items.at(-1)), node.comment);
    const rest = this.#text.slice(node.range?.[1] ?? Infinity);
    return joined(...(node.comment?.split('\n').slice(/^[ \t,]*#/.test(rest) ? 1 : 0) ?? []));
  }
}
