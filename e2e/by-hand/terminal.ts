/** A terminal with an interactive bash, into which somebody types and pastes. */
import { stripVTControlCharacters } from 'node:util';
import pty from 'node-pty';
import { hangUp } from '../../runner/machine/hang-up.ts';

const PROMPT = 'workstation$ ';
const ANY_PROMPT = /(^|\n)(.*[$#]|>) $/;
const LINE_LIMIT_MS = 5 * 60_000;

export interface Pasted {
  /** Undefined if a prompt came back without one, because the connection has ended. */
  status: number | undefined;
  screen: string;
}

export class Terminal {
  readonly #pty: ReturnType<typeof pty.spawn>;
  readonly #watching: { dispose(): void };
  /** What has appeared since the last input. */
  #shown = '';
  #ended = false;
  #changed = () => {};

  /** `show` gets everything that appears. */
  private constructor(cwd: string, state: string, show: (text: string) => void) {
    const bash = [`KFS_STATE=${state}`, `PS1=${PROMPT}`, 'HISTFILE=', 'bash', '--norc'];
    this.#pty = pty.spawn('env', bash, { name: 'xterm', cols: 1000, rows: 50, cwd, encoding: null });
    this.#watching = this.#pty.onData(data => {
      const text = Buffer.from(data).toString();
      show(text);
      this.#shown += text;
      this.#changed();
    });
    this.#pty.onExit(() => {
      this.#ended = true;
      this.#changed();
    });
  }

  static async open(cwd: string, state: string, show: (text: string) => void): Promise<Terminal> {
    const terminal = new Terminal(cwd, state, show);
    await terminal.#until(ANY_PROMPT, LINE_LIMIT_MS);
    return terminal;
  }

  get #screen(): string {
    return stripVTControlCharacters(this.#shown).replaceAll('\r', '');
  }

  get isOnWorkstation(): boolean {
    return this.#screen.endsWith(PROMPT);
  }

  /** Line by line, each at a prompt. */
  async type(lines: string): Promise<void> {
    for (const line of lines.trimEnd().split('\n')) await this.#enter(`${line}\r`, ANY_PROMPT, LINE_LIMIT_MS);
  }

  /** With the page's function `block`. */
  async paste(text: string, limitMs: number): Promise<Pasted> {
    await this.#enter('block\r', /Ctrl-D\.\n/, LINE_LIMIT_MS);
    return this.#run(`${text.replaceAll('\n', '\r')}\x04`, limitMs);
  }

  /** With the page's function `again`. */
  again(limitMs: number): Promise<Pasted> {
    return this.#run('again\r', limitMs);
  }

  /** Resolves when the connection to a machine has ended. */
  backOnWorkstation(limitMs: number): Promise<void> {
    return this.#until(/workstation\$ $/, limitMs);
  }

  /** Nothing is shown after this. */
  close(): void {
    this.#watching.dispose();
    if (!this.#ended) hangUp(this.#pty);
  }

  async #run(input: string, limitMs: number): Promise<Pasted> {
    await this.#enter(input, /Exit status: \d+\n[\s\S]*[$#] $|workstation\$ $/, limitMs);
    const status = [...this.#screen.matchAll(/Exit status: (\d+)\n/g)].at(-1)?.[1];
    return { status: status === undefined ? undefined : Number(status), screen: this.#screen };
  }

  #enter(input: string, expected: RegExp, limitMs: number): Promise<void> {
    this.#shown = '';
    this.#pty.write(input);
    // Until the end of the line has been echoed, a `$ ` on the screen is part of the input.
    return this.#until({ test: screen => screen.includes('\n') && expected.test(screen) }, limitMs);
  }

  #until(expected: Pick<RegExp, 'test'>, limitMs: number): Promise<void> {
    return new Promise<void>((resolve, reject) => {
      const fail = (why: string) => reject(new Error(`${why}. It shows:\n${this.#screen.slice(-2000)}`));
      const late = setTimeout(() => fail('the terminal shows no prompt in time'), limitMs);
      this.#changed = () => {
        if (!this.#ended && !expected.test(this.#screen)) return;
        clearTimeout(late);
        this.#changed = () => {};
        if (this.#ended) fail('the terminal was closed');
        else resolve();
      };
      this.#changed();
    });
  }
}
