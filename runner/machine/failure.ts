/** What ssh says when it fails, as errors that name the next action. */

import { type ErrorCode, KfsError } from '../../base/errors.ts';
import { lastLine } from '../../base/words.ts';
import type { SshTarget } from './machine.ts';

/** Pure: from ssh's stderr to the reason. */
export function explainSsh(target: SshTarget, complaint: string): KfsError {
  const { name, configFile } = target;
  const said = lastLine(complaint);
  const explained = (code: ErrorCode, message: string, next: string) =>
    new KfsError(code, message, { next, cause: new Error(complaint.trim()) });
  if (/REMOTE HOST IDENTIFICATION HAS CHANGED|Host key for .* has changed/i.test(complaint)) {
    return explained(
      'host-key-changed',
      `the host key of ${name} differs from the pinned one`,
      `If you've reinstalled ${name}, ${configFile ? 'run the step that creates its host key again, which pins the new key' : `run \`ssh ${name}\`, which says how to remove the old key`}. Otherwise, don't log in, because another machine is answering at this address.`,
    );
  }
  if (/No .* host key is known for|Host key verification failed/i.test(complaint)) {
    return explained(
      'host-key-unknown',
      `the host key of ${name} isn't pinned`,
      configFile
        ? `Run the step that creates the host key of ${name}. The runner never accepts an unknown key. The pinned keys are in the UserKnownHostsFile that ${configFile} names.`
        : `Log in once with \`ssh ${name}\`, and compare the fingerprint before you accept it. The runner accepts only the keys in your known_hosts.`,
    );
  }
  const unread = /^(?<file>.+?):? line (?<line>\d+): (?<why>.*?)\.?\r?$[\s\S]*bad configuration option/m.exec(
    complaint,
  );
  if (unread?.groups) {
    const { file, line, why } = unread.groups;
    return explained(
      'machine-unreachable',
      `${name} cannot be reached: ssh stops at ${file}:${line}: ${why}`,
      'Correct or remove that line. If a newer version of ssh needs it, add a line above it with `IgnoreUnknown` and the name of the option.',
    );
  }
  const transition = transitionIn(complaint);
  if (transition) return unreachable(name, `it is ${transition} and accepts no logins`, byHand(target));
  if (/Permission denied|Too many authentication failures|no matching .* method/i.test(complaint)) {
    return explained(
      'login-refused',
      `${name} refused the login${said && `: ${said}`}`,
      `Try to log in yourself: ${byHand(target)}`,
    );
  }
  return unreachable(name, said || 'the connection ended', byHand(target));
}

/** `booting up` or `going down`, from pam_nologin(8), whose words come before ssh's own. */
export const transitionIn = (complaint: string): string | undefined =>
  complaint.match(/System is (booting up|going down)/i)?.[1]?.toLowerCase();

const byHand = ({ configFile, name }: SshTarget): string =>
  configFile ? `ssh -F ${configFile} ${name}` : `ssh ${name}`;

export const unreachable = (name: string, why: string, command?: string): KfsError =>
  new KfsError('machine-unreachable', `${name} cannot be reached: ${why}`, {
    next: command
      ? `Check that ${name} is switched on and connected to the network. Then try to log in yourself: ${command}`
      : undefined,
  });
