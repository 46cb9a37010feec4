/** The web address of the repository that a git remote names. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { execaSync } from 'execa';

const OWNER_AND_NAME = /^\/?(\w[\w.-]*\/[\w.-]+?)(?:\.git)?\/*$/;
/** git's short form for ssh: `git@HOST:OWNER/NAME`. With a slash before the colon, it's a local path. */
const SCP_LIKE = /^(?:[^/]*@)?([^/:@]+):(?!\/\/)(.*)$/;
const GITHUB = /^((www|ssh)\.)?github\.com$/i;

/** Undefined without this remote. An archive that was unpacked inside another repository has no remotes. */
export function remoteOf(checkout: string, name: string): string | undefined {
  if (!existsSync(join(checkout, '.git'))) return undefined;
  return outputOf('git', ['-C', checkout, 'remote', 'get-url', name]);
}

/**
 * `https://HOST/OWNER/NAME`, without the remote's user and password. Undefined for a local path, and for ssh to any
 * host but GitHub, because an ssh server needn't have a web server.
 */
export function webAddress(remote: string, hostOf = sshHost): string | undefined {
  const [, host, path = ''] = SCP_LIKE.exec(remote) ?? [];
  const url = URL.parse(host ? `ssh://${host}/${path.replace(/^\//, '')}` : remote);
  const repository = url && OWNER_AND_NAME.exec(url.pathname)?.[1];
  if (!url || !repository) return undefined;
  const isSsh = /^(git\+)?ssh:$/.test(url.protocol);
  const isWeb = /^https?:$/.test(url.protocol);
  if (!isSsh && !isWeb) return undefined;
  if (GITHUB.test(url.hostname) || (isSsh && GITHUB.test(hostOf(url.hostname))))
    return `https://github.com/${repository}`;
  return isWeb ? `${url.origin}/${repository}` : undefined;
}

/** People with two accounts give GitHub another name in `~/.ssh/config`. `ssh -G` only prints the settings. */
const sshHost = (alias: string): string =>
  outputOf('ssh', ['-G', '--', alias])?.match(/^hostname (.+)$/m)?.[1] ?? alias;

function outputOf(program: string, args: string[]): string | undefined {
  const { failed, stdout } = execaSync(program, args, { stdin: 'ignore', reject: false });
  return failed ? undefined : stdout.trim();
}
