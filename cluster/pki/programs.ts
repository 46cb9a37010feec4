/** Runs `openssl`, `tar` and the like with their input in memory: nothing that is secret touches the disk. */
import { execa } from 'execa';
import { KfsError } from '../../base/errors.ts';

export interface Input {
  input?: string | Buffer;
  /** Reaches the program on its descriptor 3: a command line can be read by everybody on the machine. */
  passphrase?: string;
}

export interface Ended {
  status: number | null;
  stdout: Buffer;
  stderr: string;
}

/** Output of a program that must succeed. */
export async function run(program: string, args: string[], input: Input = {}): Promise<Buffer> {
  const { status, stdout, stderr } = await spawned(program, args, input);
  if (status === 0) return stdout;
  throw new KfsError('pki-refused', `${program} failed: ${stderr.trim()}`, {
    next:
      program === 'openssl'
        ? 'check with `openssl version` that you have OpenSSL 3.0 or later'
        : 'fix this problem, then run the same command again',
  });
}

/** Rejects only when there is no such program. */
export async function spawned(program: string, args: string[], { input, passphrase }: Input): Promise<Ended> {
  const secret = passphrase === undefined ? 'ignore' : Buffer.from(`${passphrase}\n`);
  const { exitCode, signal, code, stdout, stderr } = await execa(program, args, {
    stdio: ['pipe', 'pipe', 'pipe', secret],
    input: input ?? '',
    encoding: 'buffer',
    stripFinalNewline: false,
    reject: false,
  });
  if (exitCode === undefined && signal === undefined)
    throw new KfsError('host-unsupported', `${program} can't be started: ${code}`, {
      next: `install ${program}`,
    });
  return { status: exitCode ?? null, stdout: Buffer.from(stdout), stderr: Buffer.from(stderr).toString() };
}
