/**
 * The terminal, or the file, that a run is told on: lines of ours, what steps print, and on a terminal a last line
 * that names what runs now. None of them is glued to another or erases it.
 */

const ESC = String.fromCharCode(27);
/** Modes that are on when nobody has changed them: wrapping, and the cursor to be seen. */
const USUALLY_ON = ['7', '25'];

export class Screen {
  readonly #stream: NodeJS.WriteStream;
  /** What the last line holds. */
  #last: 'nothing' | 'status' | 'output' = 'nothing';
  /** Modes of the terminal that steps have changed: the mouse, the cursor, the second screen. */
  readonly #changed = new Set<string>();
  /** The end of the last output, which may be half of a sequence. */
  #carry = '';

  constructor(stream: NodeJS.WriteStream = process.stdout) {
    this.#stream = stream;
  }

  /** Text of ours, in whole lines. */
  tell(text: string): void {
    // Nobody operates a full-screen program through a pipe, so our line needn't wait for other steps to end.
    if (!this.#stream.isTTY) this.restore();
    this.#freshLine();
    this.#stream.write(text);
  }

  /** Bytes of a step, as they come. */
  output(bytes: Uint8Array): void {
    if (bytes.length === 0) return;
    if (this.#last === 'status') this.#freshLine();
    this.#watch(bytes);
    this.#stream.write(bytes);
    this.#last = bytes.at(-1) === 10 ? 'nothing' : 'output';
  }

  /** On a terminal only; the next text takes its place. */
  status(text: string): void {
    if (!this.#stream.isTTY || this.#last === 'output') return;
    this.#freshLine();
    if (text) this.#stream.write(text);
    this.#last = text ? 'status' : 'nothing';
  }

  /** As it was before steps wrote to it. A pipe or a file needs that too, because it ends up on a terminal. */
  restore(): void {
    const modes = [...this.#changed].map(mode => `${ESC}[?${mode}${USUALLY_ON.includes(mode) ? 'h' : 'l'}`);
    this.#changed.clear();
    this.#carry = '';
    if (modes.length > 0) this.#stream.write(`${modes.join('')}${ESC}>${ESC}[0m`);
  }

  #freshLine(): void {
    if (this.#last === 'status') this.#stream.write(`\r${ESC}[K`);
    if (this.#last === 'output') this.#stream.write('\n');
    this.#last = 'nothing';
  }

  #watch(bytes: Uint8Array): void {
    const text = this.#carry + Buffer.from(bytes).toString('latin1');
    for (const [, modes = '', set] of text.matchAll(MODES))
      for (const mode of modes.split(';')) {
        if ((set === 'h') === USUALLY_ON.includes(mode)) this.#changed.delete(mode);
        else this.#changed.add(mode);
      }
    this.#carry = text.slice(Math.max(text.lastIndexOf(ESC), text.length - 32));
  }
}

const MODES = new RegExp(`${ESC}\\[\\?([\\d;]+)([hl])`, 'g');
