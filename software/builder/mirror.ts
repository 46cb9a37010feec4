/** Where this host gets Debian from: where its own apt does, or else from Debian itself. */

import { execa } from 'execa';
import { KfsError } from '../../base/errors.ts';
import { RELEASE } from './packages.ts';

export interface DebianMirror {
  /** Base of the archive, without a slash at the end. */
  archive: string;
  /** Base of the security archive. */
  security: string;
  /** apt options that the host reaches it through, such as a proxy: `Name "value"`. */
  options: string[];
}

const PUBLIC = 'http://deb.debian.org/debian';

/** Keeps every file that Debian has ever published, under its SHA-1. It's slow, so the mirror goes first. */
export const PERMANENT_ARCHIVE = 'https://snapshot.debian.org/file';

/** One line for each index that the host's apt would fetch. */
const FORMAT = '$(REPO_URI)|$(SUITE)|$(CREATED_BY)|$(ORIGIN)|$(LABEL)';

/** `KFS_DEBIAN_MIRROR` goes before: the address of a mirror, and behind a blank that of the security archive. */
export async function debianMirror(env: NodeJS.ProcessEnv = process.env): Promise<DebianMirror> {
  const options = await proxyOptions();
  const targets = await execa('apt-get', ['indextargets', '--format', FORMAT]).catch(() => ({ stdout: '' }));
  const own = parseTargets(targets.stdout);
  const told = parseTold(env.KFS_DEBIAN_MIRROR ?? '');
  // Whatever the reader and the host leave open comes from Debian itself, so security updates are never left out.
  return { archive: PUBLIC, security: `${PUBLIC}-security`, ...own, ...told, options };
}

/** The lines of sources.list for everything that goes onto the machines. */
export const imageSources = ({ archive, security }: DebianMirror): string =>
  [`${archive} ${RELEASE}`, `${archive} ${RELEASE}-updates`, `${security} ${RELEASE}-security`]
    .map(source => `deb ${source} main non-free-firmware`)
    .join('\n');

/** Rethrows a failure of apt. If the security archive is the cause, the error says how to name another one. */
export const explainSecurityArchive =
  ({ archive, security }: DebianMirror) =>
  (error: unknown): never => {
    if (!(error instanceof KfsError && error.message.includes(`Failed to fetch ${security}/`))) throw error;
    throw new KfsError(error.code, error.message, {
      next: `the build needs Debian's security updates. Try again, or name a mirror of them: export KFS_DEBIAN_MIRROR="${archive} http://example.org/debian-security"`,
    });
  };

/** The proxy of the host's apt. */
export const proxyOf = ({ archive, options }: DebianMirror): string | undefined =>
  options.join('\n').match(new RegExp(`^Acquire::${archive.split(':')[0]}::Proxy "(http.*)"`, 'im'))?.[1];

export function parseTold(text: string): { archive: string; security?: string } | undefined {
  const [archive, security] = text.split(/\s+/).filter(Boolean).map(trim);
  if ([archive, security].some(uri => uri !== undefined && !isWeb(uri)))
    throw new KfsError('usage', "KFS_DEBIAN_MIRROR isn't an address that begins with http:// or https://", {
      next: 'write it like "http://example.org/debian http://example.org/debian-security", or unset it',
    });
  return archive ? { archive, ...(security ? { security } : {}) } : undefined;
}

/** A line of sources.list. */
export const sourceLine = (uri: string, suite: string): string => `deb ${uri} ${suite} main`;

/** apt also knows `cdrom:`, and `mirror+file:` in Debian's cloud images. Neither works outside the host's own apt. */
const isWeb = (uri: string): boolean => /^https?:\/\//.test(uri);

/** Finds the archive among apt's targets; by its origin, or by its path where apt has not been updated yet. */
export function parseTargets(text: string): { archive: string; security?: string } | undefined {
  const rows = text
    .split('\n')
    .map(line => line.split('|'))
    .filter(row => row[2] === 'Packages' && isWeb(row[0]!));
  const isSecurity = (row: string[]) => row[4] === 'Debian-Security' || /debian-security\/?$/.test(row[0]!);
  const archive = rows.find(
    row => !isSecurity(row) && (row[3] === 'Debian' || (!row[3] && /\/debian\/?$/.test(row[0]!))),
  );
  const security = rows.find(row => isSecurity(row) && (row[3] === 'Debian' || !row[3]));
  if (!archive) return undefined;
  return { archive: trim(archive[0]!), ...(security ? { security: trim(security[0]!) } : {}) };
}

const trim = (uri: string): string => uri.replace(/\/+$/, '');

async function proxyOptions(): Promise<string[]> {
  const { stdout } = await execa('apt-config', ['dump']).catch(() => ({ stdout: '' }));
  return stdout
    .split('\n')
    .filter(line => /^Acquire::https?::(Proxy|CaInfo)\b/i.test(line))
    .map(line => line.replace(/;$/, ''));
}
