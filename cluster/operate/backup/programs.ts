/** Runs the programs for backups that the book's steps have installed on the workstation. */

import { addAbortListener } from 'node:events';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { execa, type Options } from 'execa';
import { KfsError } from '../../../base/errors.ts';
import { lastLine } from '../../../base/words.ts';
import type { StatePaths } from '../../../runner/state.ts';
import { environmentFor } from '../../plan/environment.ts';
import { loadPlan } from '../../plan/load.ts';

const INSTALLED_BY = {
  'backup-machine': 'living-with-it/backups',
  'restore-claim': 'living-with-it/restoring',
};

export type Command = [program: keyof typeof INSTALLED_BY, ...words: string[]];

type Failure = KfsError | ((status: number | undefined) => KfsError);

export interface Output {
  /** Receives each line of both streams. */
  tell(line: string): void;
  signal?: AbortSignal;
}

/** The status of ssh, and of `backup-machine`, without a connection. */
const NO_CONNECTION = 255;

/** restic would try an unreachable target for a quarter of an hour. */
export const QUESTION_LIMIT_S = 120;
const TIMED_OUT = 124;

/** After an interruption, a script has this time to tidy up and to say so. */
const TIDY_MS = 3000;

/** Says what the command waits for, if an answer is slow. */
export const tellIfSlow = (tell: (line: string) => void): Disposable =>
  setTimeout(tell, 15_000, `waiting up to ${QUESTION_LIMIT_S} seconds for the backups' target`);

export const restic = (...words: string[]): Command => ['backup-machine', 'kfs-restic', ...words];

/** Both claims are `NAMESPACE/NAME`. */
export const restoreClaim = (backup: string, claim: string, to: string, size?: string): Command =>
  ['restore-claim', backup, claim, to.split('/')[1]!].concat(size || []) as Command;

export class BackupPrograms {
  readonly #paths: StatePaths;
  readonly #env: Record<string, string>;
  readonly #output: Output;

  constructor(paths: StatePaths, output: Output) {
    const plan = loadPlan(paths.plan);
    if (!plan.backup)
      throw new KfsError('refused', 'the plan names no target for backups', {
        next: 'follow the chapter Backups; in the lab, begin with: kfs lab backups',
      });
    this.#paths = paths;
    this.#env = environmentFor(plan, paths, 'workstation');
    this.#output = output;
  }

  /** Throws unless the command's step has run. */
  locate([program]: Command): string {
    const file = join(this.#paths.bin, program);
    if (existsSync(file)) return file;
    throw new KfsError('needs-unproven', `the book hasn't installed ${program} yet`, {
      next: `kfs run ${INSTALLED_BY[program]}`,
    });
  }

  async has(program: string): Promise<boolean> {
    const words = ['test', '-x', `/usr/local/sbin/${program}`];
    return (await this.#start(['backup-machine', ...words], {})).exitCode !== 1;
  }

  /** Tells what the command prints. With `into`, its standard output goes to that file instead. */
  async run(command: Command, failure: Failure, into?: string): Promise<void> {
    const { tell } = this.#output;
    const told = function* (line: unknown) {
      tell(String(line));
      yield line;
    };
    const ended = await this.#start(command, {
      stdout: into ? { file: into } : told,
      stderr: told,
      buffer: false,
    });
    this.#assertSuccess(ended, failure);
  }

  /** What a quick command of restic prints. It takes no lock, so it also works while the target is full. */
  async ask(...words: string[]): Promise<string> {
    using _slow = tellIfSlow(this.#output.tell);
    const command: Command = ['backup-machine', 'timeout', String(QUESTION_LIMIT_S), 'kfs-restic'];
    const ended = await this.#start([...command, '--no-lock', ...words], {});
    const why = ended.exitCode === TIMED_OUT ? "the target doesn't answer" : String(ended.stderr).trim();
    const next = 'see the state of the backups: kfs health';
    this.#assertSuccess(ended, new KfsError('step-failed', `can't read the backups: ${why}`, { next }));
    return String(ended.stdout);
  }

  /** What a command prints. That may be secret, so no error contains it. */
  async read(command: Command): Promise<string> {
    const ended = await this.#start(command, {});
    const why = lastLine(String(ended.stderr));
    const next = 'see the state of the backups: kfs health';
    this.#assertSuccess(ended, new KfsError('step-failed', `can't read the backup: ${why}`, { next }));
    return String(ended.stdout);
  }

  async #start(command: Command, options: Options) {
    const { signal } = this.#output;
    const child = execa(this.locate(command), command.slice(1), {
      ...options,
      env: this.#env,
      stdin: 'ignore',
      reject: false,
      killDescendants: true,
      ...(signal && { cancelSignal: signal }),
    });
    // ssh's shared connection is no descendant, and holds these pipes until the command on the machine has ended.
    const closePipes = () => {
      for (const stream of [child.stdout, child.stderr]) stream?.destroy();
    };
    using _listener = signal && addAbortListener(signal, () => setTimeout(closePipes, TIDY_MS).unref());
    return await child;
  }

  #assertSuccess(ended: { failed: boolean; exitCode?: number | undefined }, failure: Failure): void {
    if (!ended.failed) return;
    if (this.#output.signal?.aborted)
      throw new KfsError('interrupted', 'you stopped the command', { next: 'to resume, run it again' });
    if (ended.exitCode !== NO_CONNECTION)
      throw failure instanceof KfsError ? failure : failure(ended.exitCode);
    throw new KfsError('machine-unreachable', 'no machine that takes backups answers', {
      next: 'see which machines are up: kfs health',
    });
  }
}
