/** Packages that a part of the project needs on this host: installed when that needs no asking, else named. */
import { accessSync, constants, existsSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { borrowedFolder } from './borrowed.ts';
import { KfsError } from './errors.ts';
import { lineFor, PACKAGE_MANAGERS, type PackageManager } from './package-managers.ts';

export interface HostPackage {
  /** Debian's name. */
  package: string;
  /** What it is for, in a few words, shown to the user. */
  why: string;
  /** A program it brings, looked up in PATH and the sbin folders, or the absolute path of any file of it. */
  probe: string;
}

const LISTS_PATIENCE_MS = 120_000;

const FOLDERS = ['/usr/local/sbin', '/usr/local/bin', '/usr/sbin', '/usr/bin', '/sbin', '/bin'];

/** Where a program is, or undefined; sbin is looked into although it is not in every user's PATH. */
export function findProgram(name: string, except?: string): string | undefined {
  const folders = [...(process.env.PATH ?? '').split(':'), ...FOLDERS, borrowedFolder()].filter(
    folder => folder && folder !== except,
  );
  const places = name.startsWith('/') ? [name] : folders.map(folder => join(folder, name));
  return places.find(place => {
    try {
      accessSync(place, constants.X_OK);
      return true;
    } catch {
      return false;
    }
  });
}

/** A borrowed tool doesn't count: a package has further files, and sudo doesn't find the tool. */
export const missingPackages = (wanted: HostPackage[]): HostPackage[] =>
  wanted.filter(
    ({ probe }) => !(probe.startsWith('/') ? existsSync(probe) : findProgram(probe, borrowedFolder())),
  );

/** Debian offers the others' package managers, too, so its own goes first there. */
function packageManager(): PackageManager | undefined {
  const found = PACKAGE_MANAGERS.filter(({ program }) => findProgram(program));
  return found.at(existsSync('/etc/debian_version') ? -1 : 0);
}

/** The line that a person types when we may not. */
export const installLine = (packages: Pick<HostPackage, 'package'>[]): string =>
  lineFor(
    packageManager(),
    packages.map(item => item.package),
  );

/**
 * With apt, installs what is missing as root or by `sudo -n`; says what and why through `say`.
 * Throws `host-unsupported` with the exact line when it may not, or when apt fails.
 */
export async function ensurePackages(
  wanted: HostPackage[],
  say: (text: string) => void = () => {},
): Promise<void> {
  const missing = missingPackages(wanted);
  if (missing.length === 0) return;
  const list = missing.map(item => `${item.package} (${item.why})`).join(', ');
  const prefix = await privilege();
  if (!prefix || packageManager()?.program !== 'apt-get') {
    throw new KfsError('host-unsupported', `this host lacks ${list}`, { next: installLine(missing) });
  }
  say(`installing ${list}`);
  const apt = [
    ...prefix,
    'env',
    'DEBIAN_FRONTEND=noninteractive',
    'apt-get',
    '-o',
    'DPkg::Lock::Timeout=120',
  ];
  const install = [...apt, 'install', '-y', '--no-install-recommends', ...missing.map(item => item.package)];
  let result = await quiet(install);
  if (result.status !== 0 && (await updateLists(apt)).status === 0) result = await quiet(install);
  const still = missingPackages(missing);
  if (result.status === 0 && still.length === 0) return;
  throw new KfsError('host-unsupported', `apt couldn't install ${list}\n${result.tail}`, {
    next: installLine(missing),
  });
}

/**
 * Waits for another `apt-get update`, as a new Debian runs it by itself: apt's own patience is for the lock of dpkg, and
 * that of the lists is refused at once.
 */
export async function updateLists(apt: string[]): Promise<{ status: number; tail: string }> {
  for (const deadline = performance.now() + LISTS_PATIENCE_MS; ; await sleep(1000)) {
    const result = await quiet([...apt, 'update']);
    const isHeld = result.status !== 0 && result.tail.includes('lists/lock');
    if (!isHeld || performance.now() > deadline) return result;
  }
}

/** How commands are run as root here without asking: `[]` for root, `sudo -n`, or undefined. */
async function privilege(): Promise<string[] | undefined> {
  if (process.getuid?.() === 0) return [];
  if (!findProgram('sudo')) return undefined;
  return (await quiet(['sudo', '-n', 'true'])).status === 0 ? ['sudo', '-n'] : undefined;
}

async function quiet([program, ...words]: string[]): Promise<{ status: number; tail: string }> {
  // Quick commands import this file only to find programs.
  const { execa } = await import('execa');
  // If apt were ended together with this process, it would leave packages half installed.
  const result = await execa(program!, words, { stdin: 'ignore', all: true, reject: false, cleanup: false });
  return {
    status: result.exitCode ?? 1,
    tail: (result.all || result.originalMessage || '').slice(-1500).trim(),
  };
}
