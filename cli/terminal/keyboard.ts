/**
 * The reader's keys during `kfs run`. While a step is at work they go to it, as they are typed and without being shown
 * here: the step's own terminal echoes them or, for a password, does not. Ctrl-C and Ctrl-Z stay ours. While a person is
 * waited for, Enter says that it is done; that works through a pipe as well.
 */
import { readFileSync } from 'node:fs';
import type { Runner } from '../../runner/run/runner.ts';
import type { LiveRuns } from './live-runs.ts';

const CTRL_C = 3;
const CTRL_Z = 26;
const ENTER = [10, 13];

export interface Keyboard {
  /** Whether somebody is there who can type. */
  attended: boolean;
  /** To be called after each event. */
  look(): void;
  end(): void;
}

export function keyboard(runner: Runner, live: LiveRuns, interrupt: () => void): Keyboard {
  const { stdin, stdout } = process;
  let listening = false;
  const press = (bytes: Buffer) => {
    if (stdin.isTTY && bytes.includes(CTRL_C)) return interrupt();
    if (stdin.isTTY && bytes.includes(CTRL_Z)) return suspend();
    const [waiting] = live.waiting();
    const [running] = live.onHost();
    if (running && stdin.isTTY)
      void runner.input(running.run, bytes).catch(() => {}); // it has just ended
    else if (waiting && bytes.some(byte => ENTER.includes(byte))) answer(waiting.run);
  };
  const answer = (run: string) => {
    try {
      runner.handsDone(run);
    } catch {
      // Its check was quicker.
    }
  };
  const listen = (wanted: boolean) => {
    if (wanted === listening) return;
    listening = wanted;
    if (stdin.isTTY) stdin.setRawMode(wanted);
    if (wanted) stdin.on('data', press).resume();
    else stdin.off('data', press).pause();
  };
  const look = () => {
    const step = stdin.isTTY && live.onHost().length > 0;
    listen((step || live.waiting().length > 0) && inForeground());
  };
  const suspend = () => {
    listen(false);
    process.kill(0, 'SIGTSTP');
  };
  const resize = () => {
    const size = sizeOf(stdout);
    if (size) for (const { run } of live.onHost()) void runner.resize(run, size).catch(() => {});
  };
  process.on('SIGCONT', look);
  stdout.on('resize', resize);
  return {
    attended: stdin.isTTY === true && inForeground(),
    look,
    end() {
      listen(false);
      process.off('SIGCONT', look);
      stdout.off('resize', resize);
    },
  };
}

export const sizeOf = ({ isTTY, columns, rows }: NodeJS.WriteStream = process.stdout) =>
  isTTY && columns > 0 && rows > 0 ? { columns, rows } : undefined;

/** A job of the shell in the background that touches its terminal is stopped by the kernel. */
function inForeground(): boolean {
  if (!process.stdin.isTTY) return true;
  try {
    const stat = readFileSync('/proc/self/stat', 'utf8');
    const [, , group, , , foreground] = stat.split(') ').at(-1)!.split(' ');
    return group === foreground;
  } catch {
    return true; // no /proc: not Linux
  }
}
