/** Where this host gets Debian from: its own apt says it, so no host name is written in this project. */

import { execa } from 'execa';
import { KfsError } from '../../base/errors.ts';
import { ensurePackages } from '../../base/host-packages.ts';

export interface DebianMirror {
  /** Base of the archive, without a slash at the end. */
  archive: string;
  /** Base of the security archive, if the host has one. */
  security?: string;
  /** apt options that the host reaches it through, such as a proxy: `Name "value"`. */
  options: string[];
  /** File of Debian's keys, where the host's own apt does not trust them: on Ubuntu and other relatives. */
  keyring?: string;
}

const KEYRING = '/usr/share/keyrings/debian-archive-keyring.gpg';
const KEYS = {
  package: 'debian-archive-keyring',
  why: 'contains the keys with which Debian signs its archive',
  probe: KEYRING,
};

/** One line for each index that the host's apt would fetch. */
const FORMAT = '$(REPO_URI)|$(SUITE)|$(CREATED_BY)|$(ORIGIN)|$(LABEL)';

/** `KFS_DEBIAN_MIRROR` goes before: the address of a mirror, and behind a blank that of the security archive. */
export async function debianMirror(env: NodeJS.ProcessEnv = process.env): Promise<DebianMirror> {
  const options = await proxyOptions();
  const targets = await execa('apt-get', ['indextargets', '--format', FORMAT]).catch(() => ({ stdout: '' }));
  const own = parseTargets(targets.stdout);
  const told = parseTold(env.KFS_DEBIAN_MIRROR ?? '');
  if (own) return { ...(told ?? own), options };
  if (told) {
    await ensurePackages([KEYS]);
    return { ...told, options, keyring: KEYRING };
  }
  throw new KfsError('host-unsupported', "apt's configuration on this host names no Debian archive", {
    next: 'name the Debian archive: export KFS_DEBIAN_MIRROR="http://deb.debian.org/debian http://deb.debian.org/debian-security"',
  });
}

export function parseTold(text: string): { archive: string; security?: string } | undefined {
  const [archive, security] = text.split(/\s+/).filter(Boolean).map(trim);
  return archive ? { archive, ...(security ? { security } : {}) } : undefined;
}

/** A line of sources.list. */
export const sourceLine = ({ keyring }: Pick<DebianMirror, 'keyring'>, uri: string, suite: string): string =>
  `deb ${keyring ? `[signed-by=${keyring}] ` : ''}${uri} ${suite} main`;

/** Finds the archive among apt's targets; by its origin, or by its path where apt has not been updated yet. */
export function parseTargets(text: string): { archive: string; security?: string } | undefined {
  const rows = text
    .split('\n')
    .map(line => line.split('|'))
    .filter(row => row[2] === 'Packages');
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
