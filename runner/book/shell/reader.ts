/** A position in a shell text, and the small moves that reading needs. */
import type { HereDocument, Script } from './tree.ts';

interface Pending {
  word: string;
  quoted: boolean;
  /** `<<-`: leading tabs are taken away. */
  indented: boolean;
  give(document: Omit<HereDocument, 'substitutions'>): void;
}

/** Reads a script up to one of the closing characters or reserved words; without any, to the end. */
export type ReadScript = (reader: Reader, closes: readonly string[]) => Script;

const MAX_DEPTH = 200;

export class Reader {
  readonly text: string;
  at = 0;
  #depth = 0;
  /** Here-documents whose bodies begin after the next newline. */
  readonly #pending: Pending[] = [];
  readonly #readScript: ReadScript;

  /** A word can hold a script, and a script holds words: whoever reads words is given here how to read scripts. */
  constructor(text: string, readScript: ReadScript) {
    this.text = text;
    this.#readScript = readScript;
  }

  /** A reader of a piece of the text, whose offsets are those of the whole. */
  piece(text: string, at: number): Reader {
    const reader = new Reader(' '.repeat(at) + text, this.#readScript);
    reader.at = at;
    reader.#depth = this.#depth;
    return reader;
  }

  /** Reads something that may contain its own kind. Too deep for the stack, it gives up the rest of the text. */
  nested<T>(read: () => T): T {
    if (++this.#depth > MAX_DEPTH) this.at = this.text.length;
    const result = read();
    this.#depth--;
    return result;
  }

  get done(): boolean {
    return this.at >= this.text.length;
  }

  /** The character here, or so many further; empty at the end. */
  peek(ahead = 0): string {
    return this.text[this.at + ahead] ?? '';
  }

  startsWith(word: string): boolean {
    return this.text.startsWith(word, this.at);
  }

  take(): string {
    return this.text[this.at++] ?? '';
  }

  skip(count: number): void {
    this.at = Math.min(this.at + count, this.text.length);
  }

  /** Up to the mark, which is skipped. */
  until(mark: string): string {
    const end = this.text.indexOf(mark, this.at);
    const taken = this.text.slice(this.at, end < 0 ? undefined : end);
    this.at = end < 0 ? this.text.length : end + mark.length;
    return taken;
  }

  untilBacktick(): string {
    let taken = '';
    while (!this.done && this.peek() !== '`') {
      if (this.peek() === '\\') this.skip(1);
      taken += this.take();
    }
    this.skip(1);
    return taken;
  }

  /** Skips to where `depth` open marks are closed. */
  balanced(open: string, close: string, depth: number): void {
    for (let left = depth; !this.done && left > 0; ) {
      const c = this.take();
      if (c === open) left++;
      if (c === close) left--;
    }
  }

  /** Blanks, line continuations and comments; newlines as well when asked. */
  blanks(newlines = false): void {
    for (;;) {
      const c = this.peek();
      if (c === ' ' || c === '\t' || (newlines && c === '\n')) {
        if (c === '\n') this.newline();
        else this.skip(1);
      } else if (c === '\\' && this.peek(1) === '\n') this.skip(2);
      else if (c === '#' && /^$|[\s;&|()]/.test(this.text[this.at - 1] ?? ''))
        while (!this.done && this.peek() !== '\n') this.skip(1);
      else return;
    }
  }

  /** Takes a newline and the bodies of the here-documents that begin after it. */
  newline(): void {
    this.skip(1);
    for (const pending of this.#pending.splice(0)) pending.give(this.#hereDocument(pending));
  }

  expect(pending: Pending): void {
    this.#pending.push(pending);
  }

  /** A script that ends at the closing character, which is taken. */
  script(close: string): Script {
    const script = this.#readScript(this, [close]);
    if (this.peek() === close) this.skip(1);
    return script;
  }

  /** A script that goes on to the end. */
  rest(): Script {
    return this.#readScript(this, []);
  }

  #hereDocument({ word, quoted, indented }: Pending): Omit<HereDocument, 'substitutions'> {
    const at = this.at;
    const lines: string[] = [];
    let closed = false;
    while (!this.done && !closed) {
      const line = this.until('\n');
      closed = (indented ? line.replace(/^\t+/, '') : line) === word;
      if (!closed) lines.push(`${line}\n`);
    }
    return { at, body: lines.join(''), quoted, closed };
  }
}
