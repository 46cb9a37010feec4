/** A real program on a real terminal, which prints what a test gives it and writes down what is typed. */
import { existsSync, readFileSync } from 'node:fs';
import { type FileHandle, open } from 'node:fs/promises';
import { join } from 'node:path';
import { eventually } from '../../../base/testing/eventually.ts';

/** The terminal is raw, so it changes no byte in either direction. */
export const RELAY = `stty raw -echo
exec 3<&0
: > typed
cat <&3 >> typed &
echo $$ > pid
mkfifo output
cat output
kill $!
`;

export class Relay {
  #folder: string;
  #output: FileHandle;

  private constructor(folder: string, output: FileHandle) {
    this.#folder = folder;
    this.#output = output;
  }

  /** Waits until `RELAY` runs in this folder. */
  static async in(folder: string): Promise<Relay> {
    const fifo = join(folder, 'output');
    await eventually(() => existsSync(fifo));
    return new Relay(folder, await open(fifo, 'w'));
  }

  /** Waits while the program is held up. */
  print(bytes: Buffer | string): Promise<void> {
    return this.#output.writeFile(bytes);
  }

  /** Everything that was typed, as soon as it ends with `last`. */
  async typed(last: string): Promise<string> {
    await eventually(() => this.#read('typed').endsWith(last));
    return this.#read('typed');
  }

  isRunning(): boolean {
    return existsSync(`/proc/${this.#read('pid').trim()}`);
  }

  end(): Promise<void> {
    return this.#output.close();
  }

  #read(file: string): string {
    return readFileSync(join(this.#folder, file), 'utf8');
  }
}
