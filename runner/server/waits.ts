/** Finds out what a running step waits for, which no event says: for input, or for a machine that doesn't respond. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Cell } from '../events.ts';
import type { Machine } from '../machine/machine.ts';
import type { CellView } from '../protocol/messages.ts';
import { hostOf } from '../run/cells/subjects.ts';
import type { Runner } from '../run/runner.ts';

const TICK_MS = 250;
/** Most steps have ended by then, and cost their machine no further session. */
const FIRST_BEAT_MS = 1000;
/** ssh itself takes twice as long to give up. */
const SILENT_MS = 8000;
/** sshd stops listening to a client that fails to log in more often than this. */
const RETRY_MS = 5000;
/** How long the output must rest before we look for a reading process, and the longest pause between two looks. */
const REST_MS = { prompt: 500, line: 5000, most: 30_000 };

export class Waits {
  readonly #runner: Pick<Runner, 'manifest' | 'machine'>;
  readonly #changed: () => void;
  readonly #watches = new Map<string, Watch>();

  constructor(runner: Pick<Runner, 'manifest' | 'machine'>, changed: () => void) {
    this.#runner = runner;
    this.#changed = changed;
  }

  of(run = ''): CellView['waits'] {
    return this.#watches.get(run)?.waits;
  }

  /** Watches those of these cells that run, and no others. */
  watch(cells: Cell[]): void {
    const running = new Map(
      cells.filter(({ status }) => status === 'running').map(cell => [cell.run!, cell]),
    );
    for (const [run, watch] of this.#watches) {
      if (running.has(run)) continue;
      watch.stop();
      this.#watches.delete(run);
    }
    for (const [run, cell] of running) {
      const step = this.#runner.manifest().steps.find(({ id }) => id === cell.step);
      // A machine that reboots, or that a person installs, is meant to be away.
      if (!step || step.reboots || step.handsMs !== undefined || this.#watches.has(run)) continue;
      this.#watches.set(run, new Watch(this.#runner.machine(hostOf(step, cell.subject)), run, this.#changed));
    }
  }

  printed(run: string, bytes: Uint8Array): void {
    this.#watches.get(run)?.printed(bytes);
  }

  close(): void {
    this.watch([]);
  }
}

class Watch {
  waits: CellView['waits'];
  readonly #stop = new AbortController();
  readonly #timer: NodeJS.Timeout;
  #heardAt = performance.now();
  #printedAt = performance.now();
  #lookedAt = performance.now();
  #isInLine = true;
  #isLooking = false;
  #isReading = false;

  constructor(machine: Machine, run: string, changed: () => void) {
    this.#timer = setInterval(() => {
      const isSilent = machine.name !== 'workstation' && performance.now() - this.#heardAt > SILENT_MS;
      if (!isSilent && !this.#isLooking && this.#isDue()) void this.#look(machine, run);
      const waits = isSilent ? 'machine' : this.#isReading ? 'input' : undefined;
      if (waits !== this.waits) changed();
      this.waits = waits;
    }, TICK_MS);
    if (machine.name !== 'workstation') this.#listen(machine).catch(() => {});
  }

  printed(bytes: Uint8Array): void {
    this.#heardAt = this.#printedAt = performance.now();
    this.#isInLine = bytes.at(-1) !== '\n'.charCodeAt(0);
  }

  stop(): void {
    clearInterval(this.#timer);
    this.#stop.abort();
  }

  /** A look goes through all processes of the machine, so a step that merely takes long gets few. */
  #isDue(): boolean {
    const [rest, pause] = [performance.now() - this.#printedAt, performance.now() - this.#lookedAt];
    if (this.#isReading) return pause >= (rest < pause ? REST_MS.prompt : REST_MS.line);
    return (
      rest >= (this.#isInLine ? REST_MS.prompt : REST_MS.line) && pause >= Math.min(rest / 2, REST_MS.most)
    );
  }

  async #look(machine: Machine, run: string): Promise<void> {
    this.#isLooking = true;
    this.#lookedAt = performance.now();
    this.#isReading = await machine.awaitsInput(run, this.#stop.signal).catch(() => false);
    this.#isLooking = false;
  }

  /** Ends by throwing, when the watch stops. */
  async #listen(machine: Machine): Promise<void> {
    const { signal } = this.#stop;
    const heard = () => {
      this.#heardAt = performance.now();
    };
    for (let pause = FIRST_BEAT_MS; ; pause = RETRY_MS) {
      await sleep(pause, undefined, { signal });
      await machine.monitor({ script: ':', env: {}, due: () => false, heard }, signal).catch(() => {});
    }
  }
}
