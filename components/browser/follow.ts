/**
 * Following one output by offset, over every loss of the connection: what was shown is acknowledged, what is
 * new is asked for from the last byte on. It starts nothing, ever.
 */
import type { Question, Replies } from '../../cluster/services/messages.ts';
import { MAX_INPUT } from '../../runner/protocol/frames.ts';
import { ACK_EVERY, type ClientMessage, type Size } from '../../runner/protocol/messages.ts';

/** `began`: this page has started it, and is its terminal from the first byte on. */
export type Followed = ({ run: string; last?: number } | { shell: number }) & { began?: boolean };

export interface Viewer {
  /** `done` is called when the bytes are on the screen. `gap` says that bytes before them were given up. */
  write(bytes: Uint8Array, done: () => void, gap: boolean): void;
  ended?(): void;
  /** It cannot be followed (any more): unknown run, closed terminal. */
  failed?(message: string): void;
}

/** The connection, as far as following needs it. */
export interface Carrier {
  ask<T extends 'attach' | 'attach.shell'>(question: Question<T>): Promise<Replies[T]>;
  tell(message: ClientMessage): void;
  input(stream: number, bytes: Uint8Array, asked?: number): void;
  /** What arrives for this stream goes to `follow`. */
  bind(stream: number, follow: Follow): void;
  unfollow(follow: Follow): void;
}

export class Follow {
  readonly what: Followed;
  #link: Carrier;
  #viewer: Viewer;
  #stream: number | undefined;
  /** Next byte to receive, and how far it is shown and acknowledged. */
  #offset: number | undefined;
  #acked = 0;
  /** Where the pieces begin that the terminal has not read to their end; it is reading the first. */
  #reading: number[] = [];
  /** Keys that wait for the runner's answer to `join`. They don't outlive a lost connection. */
  #typeahead: Uint8Array[] | undefined;
  #over = false;
  #size: Size | undefined;

  constructor(link: Carrier, what: Followed, viewer: Viewer, offset?: number) {
    this.#link = link;
    this.what = what;
    this.#viewer = viewer;
    this.#offset = offset;
  }

  /** Called by the link, now or when it is connected (again). */
  async join(): Promise<void> {
    if (this.#over) return;
    this.#stream = undefined;
    const typeahead: Uint8Array[] = [];
    this.#typeahead = typeahead;
    try {
      const { stream, offset } = await this.#ask();
      if (this.#over) return this.#link.tell({ type: 'detach', stream });
      this.#stream = stream;
      this.#offset = offset;
      this.#acked = offset;
      this.#link.bind(stream, this);
      if (this.#size) this.resize(this.#size);
      for (const bytes of typeahead) this.send(bytes);
    } catch (error) {
      if ((error as { reason?: string }).reason !== 'offline')
        this.#viewer.failed?.((error as Error).message);
    } finally {
      this.#typeahead = undefined;
    }
  }

  /** A piece arrived. */
  receive(offset: number, bytes: Uint8Array): void {
    const gap = offset !== this.#offset;
    const end = offset + bytes.length;
    const stream = this.#stream;
    this.#offset = end;
    this.#reading.push(offset);
    this.#viewer.write(bytes, () => this.#shown(stream, end), gap);
  }

  end(): void {
    this.#over = true;
    this.#link.unfollow(this);
    this.#viewer.ended?.();
  }

  send(bytes: Uint8Array): void {
    if (this.#stream === undefined) {
      this.#typeahead?.push(bytes);
      return;
    }
    for (let at = 0; at < bytes.length; at += MAX_INPUT) {
      this.#link.input(this.#stream, bytes.subarray(at, at + MAX_INPUT));
    }
  }

  /** What the terminal says by itself to a question in the output; whether it counts is the runner's to know. */
  answer(bytes: Uint8Array): void {
    const [asked] = this.#reading;
    if (this.#stream !== undefined && asked !== undefined) this.#link.input(this.#stream, bytes, asked);
  }

  resize(size: Size): void {
    if (this.#over) return;
    this.#size = size;
    if (this.#stream !== undefined) this.#link.tell({ type: 'resize', stream: this.#stream, size });
  }

  close(): void {
    if (this.#over) return;
    this.#over = true;
    this.#link.unfollow(this);
    if (this.#stream !== undefined) this.#link.tell({ type: 'detach', stream: this.#stream });
  }

  #ask(): Promise<{ stream: number; offset: number }> {
    const { what } = this;
    const began = what.began && { began: true };
    if ('shell' in what) {
      return this.#link.ask({ type: 'attach.shell', shell: what.shell, offset: this.#offset ?? 0, ...began });
    }
    const from =
      this.#offset !== undefined
        ? { offset: this.#offset }
        : what.last !== undefined
          ? { last: what.last }
          : {};
    return this.#link.ask({ type: 'attach', run: what.run, ...from, ...began });
  }

  #shown(stream: number | undefined, end: number): void {
    this.#reading.shift();
    // The stream's number is new after each reconnect: what was shown of an old one is known by its offset.
    if (stream === undefined || stream !== this.#stream || end - this.#acked < ACK_EVERY) return;
    this.#acked = end;
    this.#link.tell({ type: 'ack', stream, offset: end });
  }
}
