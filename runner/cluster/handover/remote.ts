/** Runs a script on a machine of the cluster, with files as its input or its output. */
import { type ChildProcess, spawn } from 'node:child_process';
import { KfsError } from '../../../base/errors.ts';
import type { StatePaths } from '../../state.ts';

/** The status of tar if a file's time has changed while it was read. */
const CHANGED = 1;

export class Remote {
  readonly #words: string[];
  readonly name: string;

  constructor(name: string, { sshConfig }: StatePaths) {
    this.name = name;
    this.#words = ['ssh', '-F', sshConfig, '-o', 'BatchMode=yes', name];
  }

  /** The command that runs a script there. */
  argv(script: string): string[] {
    return [...this.#words, script];
  }

  /** Resolves with what the script prints. */
  async run(script: string): Promise<string> {
    const ssh = this.#ssh(script, 'ignore', 'pipe');
    let printed = '';
    ssh.stdout!.setEncoding('utf8').on('data', piece => {
      printed += piece;
    });
    await succeeds(ssh, `a command on ${this.name}`);
    return printed;
  }

  /** tar here, and the script there reads the archive. `linked`: the files' contents stay the same, but their times may not. */
  async send(files: string[], script: string, linked = false): Promise<void> {
    const quiet = linked ? ['--warning=no-file-changed'] : [];
    const tar = spawn('tar', ['--create', '--file=-', ...quiet, ...files], {
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    const ssh = this.#ssh(script, 'pipe', 'inherit');
    tar.stdout.pipe(ssh.stdin!);
    ssh.stdin!.on('error', () => {}); // its status says why
    await Promise.all([
      succeeds(tar, 'tar', linked ? CHANGED : 0),
      succeeds(ssh, `sending files to ${this.name}`),
    ]);
  }

  /** The script there writes an archive, which is unpacked here. */
  async fetch(script: string, into: string): Promise<void> {
    const ssh = this.#ssh(script, 'ignore', 'pipe');
    const tar = spawn('tar', ['--extract', '--file=-', `--directory=${into}`], {
      stdio: ['pipe', 'inherit', 'inherit'],
    });
    ssh.stdout!.pipe(tar.stdin);
    tar.stdin.on('error', () => {});
    await Promise.all([succeeds(ssh, `fetching files from ${this.name}`), succeeds(tar, 'tar')]);
  }

  #ssh(script: string, input: 'ignore' | 'pipe', output: 'inherit' | 'pipe'): ChildProcess {
    const [program, ...words] = this.argv(script);
    return spawn(program!, words, { stdio: [input, output, 'inherit'] });
  }
}

async function succeeds(child: ChildProcess, what: string, harmless = 0): Promise<void> {
  const status = await new Promise<number | null>((resolve, reject) => {
    child.once('error', reject).once('close', resolve);
  });
  if (status !== 0 && status !== harmless)
    throw new KfsError('refused', `${what} failed with status ${status ?? 1}`, {
      next: 'correct what it says, then run the same command again',
    });
}
