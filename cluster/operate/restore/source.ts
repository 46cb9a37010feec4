/** Reads the backups with the workstation's own restic, when no machine can do it. It never takes a lock or writes. */

import { existsSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { execa, type Options } from 'execa';
import { KfsError } from '../../../base/errors.ts';
import { findProgram } from '../../../base/host-packages.ts';
import { shellQuote } from '../../../base/shell-word.ts';
import type { StatePaths } from '../../../runner/state.ts';
import type { Report } from '../../../software/builder/cache.ts';
import { builtFile } from '../../../software/built-file.ts';
import { labRepository } from '../../in-lab/servers.ts';
import { WITHOUT_ENVELOPE } from '../../migrations/backups.ts';
import type { Plan } from '../../plan/plan.ts';
import { QUESTION_LIMIT_S, tellIfSlow } from '../backup/programs.ts';

export interface Access {
  /** As restic writes it. */
  repository: string;
  /** The repository of the envelope has none. */
  passphrase?: string;
  env?: Record<string, string>;
  options?: string[];
}

const NO_REPOSITORY = 10;
const WRONG_PASSPHRASE = 12;

const BY_STATUS: Record<number, [what: string, next: string]> = {
  [NO_REPOSITORY]: ['there is no repository', 'name the directory that contains `config` and `snapshots`'],
  [WRONG_PASSPHRASE]: ['the passphrase is wrong', WITHOUT_ENVELOPE],
};

/** Before 0.17, restic prints no sizes of snapshots, and has one status for all failures. */
async function hostRestic(): Promise<string | undefined> {
  const program = findProgram('restic');
  const told = program && (await execa(program, ['version'], { reject: false })).stdout;
  const [, major, minor] = told?.match(/^restic (\d+)\.(\d+)/) ?? [];
  return Number(major) > 0 || Number(minor) >= 17 ? program : undefined;
}

export class BackupSource {
  readonly #restic: string;
  readonly #access: Access;
  readonly #report: Report | undefined;
  readonly #signal: AbortSignal | undefined;

  static async open(access: Access, report: Report, signal?: AbortSignal): Promise<BackupSource> {
    return new BackupSource(
      (await hostRestic()) ?? (await builtFile('restic', 'restic', report)),
      access,
      signal,
      report,
    );
  }

  constructor(restic: string, access: Access, signal?: AbortSignal, report?: Report) {
    this.#report = report;
    this.#restic = restic;
    this.#access = access;
    this.#signal = signal;
  }

  /** Another repository, or another passphrase, with the same login. */
  with(repository: string, passphrase?: string): BackupSource {
    const { passphrase: _, ...login } = this.#access;
    const access = { ...login, repository, ...(passphrase !== undefined && { passphrase }) };
    return new BackupSource(this.#restic, access, this.#signal, this.#report);
  }

  get repository(): string {
    return this.#access.repository;
  }

  /** False if there is no repository, or if it has another passphrase. */
  opens(): Promise<boolean> {
    return this.#opensUnless(NO_REPOSITORY, WRONG_PASSPHRASE);
  }

  /** Needs no passphrase. */
  async assertExists(): Promise<void> {
    await this.#opensUnless(WRONG_PASSPHRASE);
  }

  async #opensUnless(...statuses: unknown[]): Promise<boolean> {
    try {
      await this.ask('cat', 'config');
      return true;
    } catch (error) {
      if (error instanceof KfsError && statuses.includes(error.cause)) return false;
      throw error;
    }
  }

  async ask(...words: string[]): Promise<string> {
    using _slow = tellIfSlow(text => this.#report?.({ phase: 'backups', text, done: 0, total: 1 }));
    return await this.#run(words, { timeout: QUESTION_LIMIT_S * 1000 });
  }

  /** Writes one file of a snapshot. */
  async dump(id: string, path: string, file: string): Promise<void> {
    await this.#run(['dump', id, path], { stdout: { file }, buffer: { stdout: false } });
  }

  /** Copies a snapshot into a repository in a directory, with the same passphrase. After an interruption, it goes on. */
  async copy(id: string, folder: string): Promise<BackupSource> {
    const { repository, passphrase = '' } = this.#access;
    const copy = new BackupSource(this.#restic, { repository: folder, passphrase }, this.#signal);
    if (!existsSync(join(folder, 'config'))) await copy.#run(['init']);
    await this.#run(['copy', id], {
      env: {
        RESTIC_REPOSITORY: folder,
        RESTIC_FROM_REPOSITORY: repository,
        RESTIC_FROM_PASSWORD: passphrase,
      },
    });
    return copy;
  }

  async #run(words: string[], more: Options = {}): Promise<string> {
    const { repository, passphrase, env, options = [] } = this.#access;
    // The reader's own settings for another repository would take precedence.
    const inherited = Object.entries(process.env).filter(
      ([name]) => !/^RESTIC_(FROM_|PASSWORD|REPOSITORY|KEY_HINT)/.test(name),
    );
    const flags = [
      '--no-lock',
      '--no-cache',
      ...(passphrase === undefined ? ['--insecure-no-password'] : []),
    ];
    const ended = await execa(this.#restic, [...flags, ...options, ...words], {
      ...more,
      extendEnv: false,
      env: {
        ...Object.fromEntries(inherited),
        ...env,
        RESTIC_REPOSITORY: repository,
        ...(passphrase !== undefined && { RESTIC_PASSWORD: passphrase }),
        ...more.env,
      },
      stdin: 'ignore',
      reject: false,
      ...(this.#signal && { cancelSignal: this.#signal }),
    });
    if (!ended.failed) return String(ended.stdout ?? '');
    if (this.#signal?.aborted)
      throw new KfsError('interrupted', 'you stopped the command', { next: 'to continue, run it again' });
    const [what, next] = BY_STATUS[ended.exitCode ?? 0] ?? [
      ended.timedOut ? "the target doesn't answer" : String(ended.stderr || ended.shortMessage).trim(),
      'check that this computer reaches the target, and has room',
    ];
    throw new KfsError('step-failed', `can't read the backups at ${repository}: ${what}`, {
      next,
      cause: ended.exitCode,
    });
  }
}

/** A repository as a person names it. */
export function repositoryOf(text: string): string {
  if (/^rest:.*@/.test(text))
    throw new KfsError('usage', 'the address contains a login, which other users of this computer can see', {
      next: 'leave it out, and set RESTIC_REST_USERNAME and RESTIC_REST_PASSWORD',
    });
  if (text.startsWith('disk:'))
    throw new KfsError('usage', 'the disk with the backups must be on this computer', {
      next: 'mount it here, and name its directory `restic`',
    });
  if (/^(rest|sftp):/.test(text)) return text;
  if (/^https?:/.test(text)) return repositoryOf(`rest:${text}`);
  const onDisk = resolve(text, 'restic');
  return existsSync(join(onDisk, 'config')) ? onDisk : resolve(text);
}

/** The plan's target, with the same files that the machines have for it. */
export function accessOf(plan: Plan, paths: StatePaths): Access {
  const file = (name: string) => join(paths.pki, 'restic', name);
  const line = (name: string) =>
    existsSync(file(name)) ? new TextDecoder().decode(readFileSync(file(name))).split(/\r?\n/)[0] : undefined;
  const passphrase = line('passphrase')?.trim();
  if (!plan.backup || !passphrase)
    throw new KfsError('refused', 'this cluster takes no backups', { next: 'follow the chapter Backups' });
  const { target } = plan.backup;
  const [, machine, disk] = /^disk:([^:]+):(.*)/.exec(target) ?? [];
  if (disk) {
    const server = `sudo unshare --mount --propagation=slave sh -ec 'mount ${disk} /mnt; exec /usr/lib/openssh/sftp-server -R'`;
    const command = `ssh -F ${shellQuote(paths.sshConfig)} ${machine} "${server}"`;
    return {
      repository: `sftp:${machine}:/mnt/restic`,
      passphrase,
      options: [option('sftp.command', command)],
    };
  }
  const [user, ...password] = line('login')?.split(':') ?? [];
  const hosts = shellQuote(`UserKnownHostsFile="${file('known_hosts')}"`);
  return {
    repository: labRepository(paths, plan) ?? target,
    passphrase,
    env: {
      ...(user && { RESTIC_REST_USERNAME: user, RESTIC_REST_PASSWORD: password.join(':') }),
      ...(existsSync(file('server.pem')) && { RESTIC_CACERT: file('server.pem') }),
    },
    options: [option('sftp.args', `-i ${shellQuote(file('id_ed25519'))} -o BatchMode=yes -o ${hosts}`)],
  };
}

/** restic reads the value of `--option` as a line of CSV. */
const option = (name: string, value: string): string => `--option="${name}=${value.replaceAll('"', '""')}"`;
