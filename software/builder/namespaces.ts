/** Whether a user may make namespaces on this host. Tried for real: the rules differ too much to be read off settings. */
import { existsSync, readFileSync } from 'node:fs';
import { userInfo } from 'node:os';
import { join } from 'node:path';
import { execaSync } from 'execa';
import { borrowedFolder } from '../../base/borrowed.ts';
import { findProgram, installLine } from '../../base/host-packages.ts';
import { shellQuote } from '../../base/shell-word.ts';

export interface Denied {
  why: string;
  next: string;
}

/** The copy that apparmor.sh has allowed to make namespaces, or Debian's if the host's is too old, or the host's. */
export const unshareProgram = (): string =>
  findProgram('/usr/local/libexec/kfs/unshare') ??
  findProgram(join(borrowedFolder(), 'unshare')) ??
  'unshare';

/** `flags` are those of unshare(1). undefined when they may be made. */
export function namespacesDenied(flags: string[]): Denied | undefined {
  const tried = execaSync(unshareProgram(), [...flags, '--fork', 'true'], { reject: false });
  if (!tried.failed) return undefined;
  if (tried.code === 'ENOENT')
    return { why: "unshare isn't installed", next: installLine([{ package: 'util-linux' }]) };
  const said = (tried.stderr || String(tried.shortMessage)).trim();
  const remedy = /sub[ug]id/.test(said) ? moreUsers() : remedyOf();
  return { why: `users may not create namespaces here: ${remedy.why ?? said}`, next: remedy.next };
}

interface Remedy {
  /** Instead of what unshare said, where that would lead astray. */
  why?: string;
  next: string;
}

function sysctl(name: string): string | undefined {
  const file = `/proc/sys/${name.replaceAll('.', '/')}`;
  return existsSync(file) ? readFileSync(file, 'utf8').trim() : undefined;
}

export function remedyOf(value = sysctl): Remedy {
  if (value('kernel.apparmor_restrict_unprivileged_userns') === '1')
    return {
      why: 'AppArmor allows them only for programs with a profile',
      next: `sudo sh ${shellQuote(join(import.meta.dirname, 'apparmor.sh'))}`,
    };
  if (value('kernel.unprivileged_userns_clone') === '0')
    return { next: 'sudo sysctl kernel.unprivileged_userns_clone=1' };
  const most = 'user.max_user_namespaces';
  // The kernel calls it "No space left on device", and the reader would look at his disk.
  if (value(most) === '0') return { why: `${most} is 0`, next: `sudo sysctl ${most}=10000` };
  return {
    next: 'if this is a container, start it with the right to create namespaces (for example with --privileged)',
  };
}

const moreUsers = (): Remedy => ({
  why: `${userInfo().username} has no range of subordinate users in /etc/subuid and /etc/subgid`,
  next: `sudo usermod --add-subuids 100000-165535 --add-subgids 100000-165535 ${userInfo().username}`,
});
