/** Runs a script on a machine of the cluster, with files as its input or its output. */
import { pipeline } from 'node:stream/promises';
import { execa } from 'execa';
import { duration } from '../../../base/duration.ts';
import { KfsError } from '../../../base/errors.ts';
import { shellWord } from '../../../base/shell-word.ts';
import type { StatePaths } from '../../../runner/state.ts';

/** While Ceph is down, whatever touches its files waits forever. After a machine fails, it may pause for five minutes. */
export const LIMIT_MS = {
  probe: 2 * 60_000,
  command: 10 * 60_000,
  state: 30 * 60_000,
  bundle: 4 * 3_600_000,
};

/** The status of tar if a file's time has changed while it was read. */
const CHANGED = 1;
/** The status of ssh if it has no connection. */
const NO_CONNECTION = 255;

const STREAMED = { stderr: 'inherit', buffer: false, reject: false } as const;

/** A script that runs the commands as root, and ends at the first one that fails. */
export const asRoot = (...commands: string[]): string => `sudo sh -ec ${shellWord(commands.join('; '))}`;

export class Remote {
  readonly #sshConfig: string;
  readonly name: string;

  constructor(name: string, { sshConfig }: StatePaths) {
    this.name = name;
    this.#sshConfig = sshConfig;
  }

  /** The command that runs a script there. */
  argv(script: string): string[] {
    return ['ssh', '-F', this.#sshConfig, '-o', 'BatchMode=yes', this.name, script];
  }

  /** Resolves with what the script prints. */
  async run(script: string, timeout = LIMIT_MS.command): Promise<string> {
    const [program, ...words] = this.argv(script);
    const ended = await execa(program!, words, {
      stdin: 'ignore',
      stderr: 'inherit',
      stripFinalNewline: false,
      reject: false,
      timeout,
    });
    assertSuccess(ended, `a command on ${this.name}`);
    return ended.stdout;
  }

  /** tar here, and the script there reads the archive. `linked`: the files' contents stay the same, but their times may not. */
  async send(files: string[], script: string, timeout: number, linked = false): Promise<void> {
    const quiet = linked ? ['--warning=no-file-changed'] : [];
    const [tar, ssh] = await pipe(
      ['tar', '--create', '--file=-', ...quiet, ...files],
      this.argv(script),
      timeout,
    );
    assertSuccess(ssh, `sending files to ${this.name}`);
    if (!(linked && tar.exitCode === CHANGED)) assertSuccess(tar, 'tar');
  }

  /** The script there writes an archive, which is unpacked here. */
  async fetch(script: string, into: string): Promise<void> {
    // With --ignore-zeros, tar reads to the end, so that ssh never writes into a closed pipe.
    const extract = [
      'tar',
      '--extract',
      '--file=-',
      '--ignore-zeros',
      '--no-same-owner',
      '--warning=no-timestamp',
      `--directory=${into}`,
    ];
    const [ssh, tar] = await pipe(this.argv(script), extract, LIMIT_MS.state);
    assertSuccess(ssh, `fetching files from ${this.name}`);
    assertSuccess(tar, 'tar');
  }
}

interface Ended {
  exitCode?: number | undefined;
  timedOut: boolean;
  durationMs: number;
}

function pipe(from: string[], to: string[], timeout: number): Promise<[Ended, Ended]> {
  const writer = execa(from[0]!, from.slice(1), { ...STREAMED, stdin: 'ignore', timeout });
  const reader = execa(to[0]!, to.slice(1), { ...STREAMED, stdout: 'ignore', timeout });
  // If the pipe breaks, the exit codes say why.
  pipeline(writer.stdout, reader.stdin).catch(() => {});
  return Promise.all([writer, reader]);
}

function assertSuccess({ exitCode, timedOut, durationMs }: Ended, what: string): void {
  if (timedOut)
    throw new KfsError('refused', `${what} didn't end within ${duration(durationMs)}`, {
      next: 'check that Ceph works, then run the same command again',
    });
  if (exitCode !== 0)
    throw new KfsError(
      exitCode === NO_CONNECTION ? 'machine-unreachable' : 'refused',
      `${what} failed with status ${exitCode ?? 1}`,
      {
        next: 'correct what it says, then run the same command again',
      },
    );
}
