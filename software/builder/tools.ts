/**
 * Tools that the host lacks, or has in another dialect, are borrowed from the seed. Each gets a small script in one
 * directory, which comes first in PATH. Nothing is installed on the host.
 */
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { borrowedFolder, useBorrowed } from '../../base/borrowed.ts';
import { findProgram } from '../../base/host-packages.ts';
import { replaceFile } from '../../base/replace-file.ts';
import { shellQuote } from '../../base/shell-word.ts';
import type { Report } from './cache.ts';
import { ensureSeed } from './seed.ts';

/**
 * The steps use GNU's options, so these are borrowed unless the first of each group is GNU's. Rust's `install`, for
 * one, can't replace a file with `/dev/stdin`. `id` stays the host's, because only that knows all of the host's users.
 */
const GNU = [
  `install base64 basename cat chmod comm cp cut date dd df dirname du env head join ln ls mkdir mkfifo mktemp mv numfmt od
   paste readlink realpath rm seq sha256sum shred sort stat stty sync tail tee timeout touch tr truncate uniq wc`,
  'find xargs',
  'diff cmp',
  'grep',
  'sed',
  'tar',
].map(group => group.split(/\s+/));

/** What the steps and their supervisor use on the workstation, besides bash, ssh, and git. */
export const STEP_TOOLS = [...GNU.flat(), 'awk', 'curl', 'gzip', 'jq', 'openssl', 'script', 'setsid'];

/** Returns those of the tools that are borrowed. A tool that the host has got meanwhile is given back. */
export async function borrowTools(names: string[], report?: Report, signal?: AbortSignal): Promise<string[]> {
  const folder = borrowedFolder();
  const lacking = await lackingTools(names);
  for (const name of existsSync(folder) ? readdirSync(folder) : [])
    if (names.includes(name) && !lacking.includes(name)) rmSync(join(folder, name), { force: true });
  if (lacking.length === 0 || process.platform !== 'linux' || process.arch !== 'x64') return [];
  const seed = await ensureSeed(report, signal);
  mkdirSync(folder, { recursive: true });
  for (const name of lacking) {
    const [file, text] = [join(folder, name), wrapper(seed, name)];
    if (!existsSync(file) || readFileSync(file, 'utf8') !== text) replaceFile(file, text, 0o755);
  }
  useBorrowed();
  return lacking;
}

export async function lackingTools(names: string[]): Promise<string[]> {
  const own = (name: string) => findProgram(name, borrowedFolder());
  const foreign = await Promise.all(
    GNU.filter(group => names.includes(group[0]!)).map(async group => {
      const program = own(group[0]!);
      const told =
        program && (await execa(program, ['--version'], { reject: false, env: { LC_ALL: 'C' } })).stdout;
      return /^\S+ \(GNU /.test(told ?? '') ? [] : group;
    }),
  );
  const unshare = names.includes('unshare') && own('unshare');
  if (unshare && !(await mapsUsers(unshare))) foreign.push(['unshare']);
  return names.filter(name => !own(name) || foreign.flat().includes(name));
}

/** `--map-auto` came with util-linux 2.38. Ubuntu 22.04 and RHEL 9 have 2.37. */
const mapsUsers = async (unshare: string): Promise<boolean> =>
  (await execa(unshare, ['--help'], { reject: false })).stdout.includes('--map-auto');

/** The seed's own loader starts the program with the seed's libraries. Programs that it starts aren't affected. */
export function wrapper(seed: string, name: string): string {
  const at = (path: string) => shellQuote(join(seed, path));
  const libraries = 'usr/lib/x86_64-linux-gnu';
  const file = name === 'awk' ? 'mawk' : name;
  const program = existsSync(join(seed, 'usr/bin', file)) ? `usr/bin/${file}` : `usr/sbin/${file}`;
  return [
    '#!/bin/sh',
    ...(/^m(copy|dir|ren|type)$/.test(name) ? [`export GCONV_PATH=${at(`${libraries}/gconv`)}`] : []),
    ...(name === 'openssl' ? [`export OPENSSL_CONF=${at('etc/ssl/openssl.cnf')}`] : []),
    `exec ${at(`${libraries}/ld-linux-x86-64.so.2`)} --library-path ${at(libraries)} --argv0 ${name} ${at(program)} "$@"\n`,
  ].join('\n');
}
