/** A suite that runs beside the others, in a process of its own; what it prints is kept until its turn comes. */

import { createReadStream, mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { execa } from 'execa';
import { CHECKOUT } from '../../runner/state.ts';

const MAIN = join(CHECKOUT, 'cli', 'main.ts');
const LOOK_MS = 500;

/**
 * Starts `kfs` with these arguments, and its output in the file `log`. The function that is returned prints that to its
 * end, and resolves with what `kfs` has told by `process.send`.
 */
export function beginBeside<Result>(args: string[], log: string, signal: AbortSignal) {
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
  return async (): Promise<Result | undefined> => {
    for (let start = 0, last = false; !last; ) {
      last = over;
      for await (const chunk of createReadStream(log, { start })) {
        process.stdout.write(chunk);
        start += chunk.length;
      }
      if (!last) await sleep(LOOK_MS);
    }
    return told;
  };
}
