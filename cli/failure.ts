/** How a command that has thrown ends: what it prints, for a person or as JSON, and its exit code. */
import { accessSync, constants, existsSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { getSystemErrorMap } from 'node:util';
import { CommanderError } from 'commander';
import { type ErrorCode, formatError, KfsError } from '../base/errors.ts';
import { EXIT, exitCodeOf } from './exit.ts';

export interface Failure {
  stdout: string;
  stderr: string;
  exitCode: number;
}

export function failureOf(thrown: unknown, json: boolean): Failure {
  const asJson = (error: object) => (json ? `${JSON.stringify({ error })}\n` : '');
  if (thrown instanceof CommanderError) {
    // Commander has printed its message or the help already.
    if (thrown.exitCode === 0) return { stdout: '', stderr: '', exitCode: EXIT.ok };
    const message =
      thrown.code === 'commander.help' ? 'a command is missing' : thrown.message.replace(/^error: /, '');
    const next = 'add --help to see the commands and options';
    return { stdout: asJson({ code: 'usage', message, next }), stderr: '', exitCode: EXIT.usage };
  }
  const error = fromSystem(behindMkdir(thrown)) ?? thrown;
  const [stderr, exitCode] = [`kfs: ${formatError(error)}\n`, exitCodeOf(error)];
  if (!(error instanceof KfsError))
    return { stdout: asJson({ code: 'internal', message: String(error) }), stderr, exitCode };
  const { code, message, place, next } = error;
  return { stdout: asJson({ code, message, place, next }), stderr: json ? '' : stderr, exitCode };
}

/** Errors of the operating system that a person can fix. Any other is a bug, and keeps its stack. */
const ADVICE: Record<string, [next: string, code?: ErrorCode]> = {
  ENOENT: ['check the path, and create its directory if that is missing'],
  EISDIR: ['name a file instead of a directory'],
  ENOTDIR: ['a part of this path is a file, so choose another path'],
  EEXIST: ['move that file away, or choose another path'],
  ENOTEMPTY: ['move that directory away, or choose another path'],
  ELOOP: ['check where the symbolic links in this path lead'],
  ENAMETOOLONG: ['choose a shorter name'],
  ENXIO: ['name an ordinary file'],
  EACCES: ['check the permissions, or choose one that your user may use'],
  EPERM: ['check the permissions, or choose one that your user may use'],
  EROFS: ['choose a path on a file system that can be written'],
  ENOSPC: ['free some space, then try again', 'disk-full'],
  EDQUOT: ['free some space, then try again', 'disk-full'],
  EADDRINUSE: ['stop the program that uses this port, or choose another port'],
  EADDRNOTAVAIL: ['choose an address of this computer (`ip address` lists them)'],
  ENOTFOUND: ['check the name, or write an address'],
  EAI_AGAIN: ['check the name, or write an address'],
};

type SystemError = NodeJS.ErrnoException & {
  dest?: string;
  address?: string;
  hostname?: string;
  port?: number;
};

/** Node's recursive mkdir reports a missing file where the file system is read-only. */
function behindMkdir(thrown: unknown): unknown {
  const { code, syscall, path } = (thrown ?? {}) as SystemError;
  if (code !== 'ENOENT' || syscall !== 'mkdir' || !path) return thrown;
  let parent = resolve(path);
  while (!existsSync(parent)) parent = dirname(parent);
  try {
    accessSync(parent, constants.W_OK);
    return thrown;
  } catch (error) {
    return error;
  }
}

function fromSystem(cause: unknown): KfsError | undefined {
  if (!(cause instanceof Error)) return undefined;
  const { code = '', errno = 0, syscall, path, dest, address, hostname, port } = cause as SystemError;
  const [next, kind = 'refused'] = ADVICE[code] ?? [];
  if (!syscall || !next) return undefined;
  const reason = getSystemErrorMap().get(errno)?.[1] ?? code;
  if (syscall.startsWith('spawn'))
    return new KfsError('host-unsupported', `can't start ${path}: ${reason}`, {
      next: 'check that this program is installed and on your PATH',
      cause,
    });
  const subject =
    [path, dest].filter(Boolean).join(' or ') || [address ?? hostname, port].filter(Boolean).join(':');
  return new KfsError(kind, `can't ${subject ? `use ${subject}` : `${syscall} a file`}: ${reason}`, {
    next,
    cause,
  });
}
