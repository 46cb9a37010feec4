/** Runs a command, hands out its lines, keeps the end of its output for the message when it fails. */
import { writeFile } from 'node:fs/promises';
import { createInterface } from 'node:readline';
import { PassThrough } from 'node:stream';
import { execa } from 'execa';
import { KfsError } from '../../base/errors.ts';
import { findProgram } from '../../base/host-packages.ts';

export interface Finished {
  /** Standard output. */
  output: string;
}

export interface ProcessOptions {
  env?: NodeJS.ProcessEnv;
  cwd?: string;
  /** Text for its standard input. */
  input?: string;
  onLine?: (line: string) => void;
  signal?: AbortSignal;
  what?: string;
}

/** Nothing goes on building behind our back when this process is killed: the next try would meet it. */
const DIE_WITH_US = ['--pdeathsig', 'TERM', '--'];

/** A build takes all processors for half an hour: whoever works beside it goes first. */
const NICENESS = '10';
const POLITE = ['-n', NICENESS, 'setpriv'];

/**
 * With the kernel's autogroups, `nice` counts only within a session, and each command here has its own. The kernel accepts
 * ten such changes a second, so short commands don't ask.
 */
const lowerSessionSoon = (pid: number | undefined) =>
  setTimeout(() => writeFile(`/proc/${pid}/autogroup`, NICENESS).catch(() => {}), 500);

/** Who does not end when asked is killed. */
const PATIENCE_MS = 5000;

/** Lines kept for the error message. */
const TAIL = 12;

/** And those of standard error, because `go list` prints hundreds of lines after the one that names the cause. */
const ERRORS = 4;

export async function run(argv: string[], options: ProcessOptions = {}): Promise<Finished> {
  const what = options.what ?? argv[0]!;
  const program = findProgram(argv[0]!);
  if (!program) throw new KfsError('host-unsupported', `${argv[0]} isn't installed`);
  const child = execa('nice', [...POLITE, ...DIE_WITH_US, program, ...argv.slice(1)], {
    env: options.env ?? process.env,
    extendEnv: false, // the host's variables must not reach a build
    cwd: options.cwd,
    buffer: false,
    reject: false,
    ...(options.input === undefined ? { stdin: 'ignore' } : { input: options.input }),
    detached: true, // its own process group, so that an abort ends what it started too
  });
  const lowering = lowerSessionSoon(child.pid);
  let killer: NodeJS.Timeout | undefined;
  const stop = () => {
    signalGroup(child.pid, 'SIGTERM');
    killer = setTimeout(() => signalGroup(child.pid, 'SIGKILL'), PATIENCE_MS);
  };
  options.signal?.addEventListener('abort', stop, { once: true });
  const output: Buffer[] = [];
  child.stdout.on('data', (bytes: Buffer) => output.push(bytes));
  const tail: string[] = [];
  const errors: string[] = [];
  createInterface({ input: child.stderr }).on('line', line => {
    errors.push(line);
    if (errors.length > ERRORS) errors.shift();
  });
  const merged = new PassThrough();
  child.stdout.pipe(merged, { end: false });
  child.stderr.pipe(merged, { end: false });
  createInterface({ input: merged }).on('line', line => {
    tail.push(line);
    if (tail.length > TAIL) tail.shift();
    options.onLine?.(line);
  });
  try {
    const result = await child;
    const status = result.signal ?? result.exitCode;
    if (status === undefined) throw result; // it didn't start
    merged.end();
    if (options.signal?.aborted) throw new KfsError('interrupted', `${what} was stopped`);
    if (status !== 0) throw failure(what, status, [...errors.filter(line => !tail.includes(line)), ...tail]);
    return { output: Buffer.concat(output).toString() };
  } finally {
    options.signal?.removeEventListener('abort', stop);
    clearTimeout(killer);
    clearTimeout(lowering);
  }
}

function signalGroup(pid: number | undefined, signal: NodeJS.Signals): void {
  try {
    if (pid) process.kill(-pid, signal);
  } catch {
    // it has ended
  }
}

function failure(what: string, status: number | string, tail: string[]): KfsError {
  const full = tail.some(line => /No space left on device/i.test(line));
  if (full)
    return new KfsError('disk-full', `${what} failed: the disk is full`, {
      next: 'free some space, then run the same command again',
    });
  const how = typeof status === 'number' ? `with status ${status}` : `by ${status}`;
  return new KfsError(
    'software-invalid',
    `${what} ended ${how}:\n${tail.map(line => `    ${line}`).join('\n')}`,
    {
      next: 'run the same command again, which continues where it stopped',
    },
  );
}
