/** What the tests that install a machine over the network share. */
import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';

/** A login, a name, and the host key by which we will know the machine. */
export const loginConfig = (state: string, name = 'n1'): string => `
ignition: { version: 3.3.0 }
passwd: { users: [{ name: core, sshAuthorizedKeys: [{ local: ${state}/ssh/id_ed25519.pub }] }] }
storage:
  files:
    - { path: /etc/hostname, mode: 0o644, contents: { inline: "${name}\\n" } }
    - path: /etc/ssh/ssh_host_ed25519_key
      mode: 0o600
      contents: { local: ${state}/pki/machines/${name}/ssh/ssh_host_ed25519_key }
`;

/** Ends a server that a test has started. */
export async function end(child: ChildProcess): Promise<void> {
  if (child.exitCode !== null || child.signalCode !== null) return;
  child.kill();
  await once(child, 'exit');
}
