/** Runs probe.py on a machine. It uses ssh directly, because the answer is larger than a check's output may be. */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { z } from 'zod';
import { KfsError } from '../../../base/errors.ts';
import { lastLine } from '../../../base/words.ts';
import { commandArgv } from '../../../runner/machine/argv.ts';
import { explainSsh } from '../../../runner/machine/failure.ts';
import type { SshTarget } from '../../../runner/machine/machine.ts';

export interface Request {
  /** Listed with everything below them. */
  roots: string[];
  /** Single files elsewhere. */
  paths: string[];
  /** These are listed however large they are. */
  directories: string[];
  /** The SHA-256 digests that a file may have, and the text with which to compare it otherwise. */
  expected: Record<string, { digests: string[]; text?: string }>;
  asked?: string;
}

const file = z.object({
  path: z.string(),
  type: z.enum(['file', 'link', 'directory', 'special']),
  mode: z.string(),
  owner: z.string(),
  size: z.number(),
  /** Seconds since the epoch. */
  modified: z.number(),
  /** Nothing has written, renamed, or changed the mode of it since the image was built. */
  untouched: z.boolean(),
  package: z.string().optional(),
  asPackaged: z.boolean().optional(),
  target: z.string().optional(),
  binary: z.boolean().optional(),
  unreadable: z.boolean().optional(),
  /** Only if it's an expected one, or the file is large. */
  sha256: z.string().optional(),
  edits: z.array(z.object({ line: z.number(), removed: z.number(), added: z.number() })).optional(),
  text: z.string().optional(),
});

const schema = z.object({
  files: z.array(file),
  packages: z.record(
    z.string(),
    z.object({ version: z.string(), summary: z.string(), inImage: z.boolean() }),
  ),
  /** Those that are active or have failed. */
  units: z.array(z.object({ name: z.string(), state: z.string() })),
  processes: z.array(
    z.object({ pid: z.number(), name: z.string(), user: z.string(), binary: z.string(), cgroup: z.string() }),
  ),
  listeners: z.array(
    z.object({
      protocol: z.enum(['tcp', 'udp']),
      address: z.string(),
      port: z.number(),
      pids: z.array(z.number()),
    }),
  ),
  /** `NAMESPACE_NAME_UID`. */
  pods: z.array(z.string()),
  /** The path that was asked for, with the links in its directory followed. */
  asked: z.string().optional(),
});

export type Inventory = z.infer<typeof schema>;
export type SeenFile = z.infer<typeof file>;

const LIMIT_MS = 180_000;
const NO_CONNECTION = 255;

/** For Python's standard input. A JSON string is also a Python string, as long as it's ASCII. */
export function probeScript(request: Request): string {
  const ascii = JSON.stringify(request).replace(
    /[^ -~]/g,
    character => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
  return `${readFileSync(join(import.meta.dirname, 'probe.py'), 'utf8')}\nmain(json.loads(${JSON.stringify(ascii)}))\n`;
}

/** A login script may have printed something before the last line. */
export const readInventory = (printed: string): Inventory => schema.parse(JSON.parse(lastLine(printed)));

export async function takeInventory(
  target: SshTarget,
  request: Request,
  signal?: AbortSignal,
): Promise<Inventory> {
  const ended = await execa('ssh', commandArgv(target, 'cd / && sudo -n python3 -I -B -'), {
    input: probeScript(request),
    reject: false,
    timeout: LIMIT_MS,
    ...(signal && { cancelSignal: signal }),
  });
  if (ended.isCanceled) throw new KfsError('interrupted', 'you stopped the command');
  if (ended.exitCode === NO_CONNECTION) throw explainSsh(target, ended.stderr);
  const why = ended.timedOut
    ? 'it took more than three minutes'
    : lastLine(ended.stderr ?? '') || ended.shortMessage;
  try {
    return readInventory(ended.stdout);
  } catch (cause) {
    throw new KfsError(
      'refused',
      `${target.name} couldn't list its files: ${why?.replace(/\p{Cc}/gu, ' ')}`,
      {
        next: 'run `kfs health` to see whether the machine works, and try again',
        cause,
      },
    );
  }
}
