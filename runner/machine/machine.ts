/**
 * What the run engine knows of a host: text in, bytes and status out. Nothing here knows of a book.
 * Implementations: `local` (the workstation) and `ssh`; both drive the same supervisor.
 */
import type { Duplex } from 'node:stream';

/** A script to run under the supervisor. */
export interface Job {
  /** Unique and file-name safe; starting the same id twice is the same job. */
  id: string;
  /** Run as `bash -euo pipefail` of this text. */
  script: string;
  /** Exported to the script, in this order; the names match /^[A-Z_][A-Z0-9_]*$/, or are `no_proxy`. */
  env: Record<string, string>;
  timeoutMs: number;
  size: Size;
  /** Nobody can type: what reads from the terminal gets an end of file at once, instead of waiting for the limit. */
  unattended?: boolean;
}
export interface Size {
  columns: number;
  rows: number;
}

export interface Facts {
  /** Contents of /etc/machine-id, empty if there is none. */
  machineId: string;
  bootId: string;
  /** In MiB. */
  memory?: number;
  user: string;
  host: string;
}

/** How a job ended, as the supervisor on the host recorded it. */
export type Ending =
  | {
      how: 'exited' | 'timeout' | 'stopped';
      status: number;
      durationMs: number;
      bytes: number;
      sha256: string;
      /** It read from its terminal, where nobody could type. */
      asked?: true;
      /** The host's disk had no room for its output, which ended it. */
      full?: true;
      /** What it had started and no signal has ended. */
      left?: Process[];
    }
  /** It has no status, and no longer runs. Unless it was `killed`, the machine restarted. `bytes` is what was kept. */
  | { how: 'interrupted'; bytes: number; killed?: true; full?: true; left?: Process[] };

export interface Process {
  name: string;
  pid: number;
}

export type JobStatus = { id: string; bootId: string } & (
  | { state: 'running' }
  | { state: 'ended'; ending: Ending }
);

/** A piece of a job's output. */
export interface Chunk {
  offset: number;
  bytes: Uint8Array;
}

export type Sink = (chunk: Chunk) => Promise<void> | void;

export interface Captured {
  status: number;
  /** stdout and stderr interleaved, at most 64 KiB kept (the end of it). */
  output: string;
  timedOut: boolean;
}

export interface Monitor {
  /** Read-only, for bash without options. Its output is cut at 2000 characters. */
  script: string;
  env: Record<string, string>;
  /** Whether to run it again, so long after the end of its last run. */
  due(idleMs: number): boolean;
  /** Called about once a second while the host answers, with the output if a run has ended. */
  heard(output?: string): void;
}

export interface Lock {
  /** Ends the lock; safe to call twice. */
  release(): Promise<void>;
  /** Aborted when the lock was lost (connection gone, taken over). */
  readonly lost: AbortSignal;
}

/**
 * Errors of every method are `KfsError` with code machine-unreachable, login-refused, host-key-changed,
 * host-key-unknown or machine-locked; a lost link during `follow` is thrown as machine-unreachable, and
 * calling `follow` again with the next offset re-joins.
 */
export interface Machine {
  readonly name: string;
  facts(signal?: AbortSignal): Promise<Facts>;
  /** Taken on the host itself, so that two runners, tabs or workstations cannot collide. `owner` is shown to the other. */
  lock(owner: string, signal?: AbortSignal): Promise<Lock>;
  /** Ships the script and starts it under the supervisor; returns the boot id it was started under. Idempotent by id. */
  start(job: Job, signal?: AbortSignal): Promise<{ bootId: string }>;
  /** Output from `offset` on, then how it ended. Every chunk is awaited before the next: back pressure. */
  follow(id: string, offset: number, sink: Sink, signal?: AbortSignal): Promise<Ending>;
  input(id: string, bytes: Uint8Array): Promise<void>;
  /** Whether a process of the job is blocked reading from its terminal. */
  awaitsInput(id: string, signal?: AbortSignal): Promise<boolean>;
  resize(id: string, size: Size): Promise<void>;
  /** Ends everything the job started: SIGTERM, or SIGKILL with `force`. */
  stop(id: string, force: boolean): Promise<void>;
  /** Jobs whose spool is still on the host. */
  jobs(signal?: AbortSignal): Promise<JobStatus[]>;
  /** Removes the spool of an ended job, after its output is recorded here. */
  forget(id: string): Promise<void>;
  /** Runs a short read-only script without a PTY (a check), `bash -euo pipefail`. */
  capture(
    script: string,
    env: Record<string, string>,
    timeoutMs: number,
    signal?: AbortSignal,
  ): Promise<Captured>;
  /** Goes on until the signal, or until the link is lost. Far cheaper for the host than repeated captures. */
  monitor(monitor: Monitor, signal: AbortSignal): Promise<never>;
  /** An interactive shell for the reader's terminal. `env` adds variables, and must contain no secrets. */
  shell(size: Size, env?: Record<string, string>): Promise<Shell>;
  /** A TCP connection to a port on the host's loopback address. If nothing listens there, the stream fails or ends. */
  tunnel(port: number): Promise<Duplex>;
  /** Ends connections; running jobs go on. */
  close(): Promise<void>;
}

export interface Shell {
  onData(listener: (bytes: Uint8Array) => void): void;
  onExit(listener: (status: number) => void): void;
  write(bytes: Uint8Array): void;
  resize(size: Size): void;
  pause(): void;
  resume(): void;
  kill(): void;
}

/** How to reach a machine by ssh. */
export interface SshTarget {
  name: string;
  /** Passed as `ssh -F`. Without it, ssh reads the user's own configuration and known hosts. */
  configFile?: string | undefined;
}
