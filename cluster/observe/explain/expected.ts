/** What a file should contain, worked out on the workstation. Only what is listed here as public is ever shown. */
import { createHash } from 'node:crypto';
import { readFileSync, statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import type { Source } from '../../../runner/book/effects-of-programs.ts';
import type { StatePaths } from '../../../runner/state.ts';
import type { Version } from './versions.ts';

export interface Expected {
  sha256: string;
  isPublic: boolean;
  /** Only of a public file. */
  text?: string;
  /** The workstation's file may have changed since the step copied it. */
  mayBeNewer?: boolean;
}

/** The mirror lists the digests of larger files, which saves reading them. */
const MOST_READ = 2 ** 20;
const PUBLIC_KEYS =
  /^(-----BEGIN (CERTIFICATE|PUBLIC KEY)-----[\w+/=\s]+-----END \2-----\s*)+$|^ssh-\S+ \S+.*\n?$/;

const digestOf = (bytes: string | Buffer): string => createHash('sha256').update(bytes).digest('hex');

export const expectedText = (text: string): Expected => ({ sha256: digestOf(text), isPublic: true, text });

/** Undefined if the workstation no longer has the file. `today` has today's variables. */
export function expectedOf(
  source: Source,
  { variables, run }: Version,
  paths: StatePaths,
  today: Record<string, string>,
): Expected | undefined {
  if ('text' in source) {
    // Whoever knows the topic on a public ntfy server can read and send the alerts.
    const topic = variables.KFS_ALERTS_SERVER;
    const text = topic ? source.text.replaceAll(topic, () => '$KFS_ALERTS_SERVER') : source.text;
    return { ...expectedText(source.text), text };
  }
  const mirror = `${variables.KFS_MIRROR}/`;
  if ('url' in source && !source.url.startsWith(mirror)) return undefined;
  const file = 'url' in source ? join(paths.mirror, source.url.slice(mirror.length)) : source.file;
  try {
    const { mtimeMs, size } = statSync(file);
    const isRebuilt = Object.keys(variables).some(
      name => /^KFS_BUILD_/.test(name) && variables[name] !== today[name],
    );
    const mayBeNewer = isRebuilt || (run !== undefined && mtimeMs > run.at);
    const inMirror = file.startsWith(`${paths.mirror}/`);
    if (size > MOST_READ)
      return inMirror ? { sha256: listedDigest(file), isPublic: true, mayBeNewer } : undefined;
    const bytes = readFileSync(file);
    const text = bytes.toString();
    const isPublic = inMirror || (/\.(crt|pub)$/.test(file) && PUBLIC_KEYS.test(text));
    return { sha256: digestOf(bytes), isPublic, mayBeNewer, ...(isPublic && !bytes.includes(0) && { text }) };
  } catch {
    return undefined;
  }
}

function listedDigest(file: string): string {
  const lines = readFileSync(join(dirname(file), 'SHA256SUMS'), 'utf8').split('\n');
  return lines.find(line => line.slice(66) === basename(file))?.slice(0, 64) ?? digestOf(readFileSync(file));
}
