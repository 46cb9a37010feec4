/** A suite that runs beside the others, in a process of its own; what it prints is kept until its turn comes. */

import { createReadStream, mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { execa } from 'execa';
import { CHECKOUT } from '../../runner/state.ts';

const MAIN = join(CHECKOUT, 'cli', 'main.ts');
const LOOK_MS = 500;

export interface Beside<Result> {
  /** Prints what it has printed, and what it still prints, to its end; resolves with what it has told. */
  finish(): Promise<Result | undefined>;
}

/** Starts `kfs` with these arguments. What it prints goes to the file `log`; what it tells, by `process.send`, is its result. */
export function beginBeside<Result>(args: string[], log: string, signal: AbortSignal): Beside<Result> {
  mkdirSync(dirname(log), { recursive: true });
  writeFileSync(log, '');
  let told: Result | undefined;
  let over = false;
  // The shell opens the log, because execa would pipe to it, and wait for every process that has inherited the pipe.
  void execa('sh', ['-c', 'exec "$@" >> "$0" 2>&1', log, process.execPath, MAIN, ...args], {
    cwd: CHECKOUT,
    stdio: 'ignore',
    ipc: true,
    cancelSignal: signal,
    // A suite that is stopped takes its time to remove its lab.
    forceKillAfterDelay: false,
    cleanup: false,
    reject: false,
  }).then(({ ipcOutput }) => {
    told = ipcOutput[0] as Result | undefined;
    over = true;
  });
  return {
    finish: async () => {
      for (let start = 0, last = false; !last; ) {
        last = over;
        start += await print(log, start);
        if (!last) await sleep(LOOK_MS);
      }
      return told;
    },
  };
}

/** Prints a file from a byte on; resolves with how many bytes there were. */
async function print(file: string, start: number): Promise<number> {
  let bytes = 0;
  for await (const chunk of createReadStream(file, { start })) {
    process.stdout.write(chunk);
    bytes += chunk.length;
  }
  return bytes;
}
