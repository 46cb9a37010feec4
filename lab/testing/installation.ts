/** What the tests that install a machine over the network share. */
import type { ChildProcess } from 'node:child_process';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { after, type TestContext } from 'node:test';
import { execa } from 'execa';
import { CHECKOUT } from '../../runner/state.ts';
import { end } from './end.ts';
import { testLab } from './support.ts';

/** A login, a name, and the host key by which we will know the machine. */
const loginConfig = (state: string, name: string): string => `
ignition: { version: 3.3.0 }
passwd: { users: [{ name: core, sshAuthorizedKeys: [{ local: ${state}/ssh/id_ed25519.pub }] }] }
storage:
  files:
    - { path: /etc/hostname, mode: 0o644, contents: { inline: "${name}\\n" } }
    - path: /etc/ssh/ssh_host_ed25519_key
      mode: 0o600
      contents: { local: ${state}/pki/machines/${name}/ssh/ssh_host_ed25519_key }
`;

/** A lab in a state directory, and the commands that a reader types there. */
export function installation(t?: TestContext) {
  const servers: ChildProcess[] = [];
  (t ?? { after }).after(() => Promise.all(servers.map(server => end(server))));
  const { folder: state, lab } = testLab(t);
  const KFS = join(CHECKOUT, 'kfs');
  const kfs = async (...words: string[]) => (await execa(KFS, ['--state', state, ...words])).stdout;
  return {
    state,
    lab,
    kfs,
    status: async () => JSON.parse(await kfs('--json', 'install', 'status')),

    async makeConfigs(names: string[]): Promise<void> {
      await kfs('pki', 'init');
      for (const name of names) {
        await writeFile(join(state, `${name}.yaml`), loginConfig(state, name));
        await kfs('image', 'config', join(state, `${name}.yaml`), join(state, 'os', `${name}.ign`));
      }
    },

    /** Starts `kfs install serve`, and resolves when it has begun to print. */
    async serve(...options: string[]) {
      const words = ['--state', state, 'install', 'serve', ...options];
      const server = Object.assign(spawn(KFS, words, { stdio: ['ignore', 'pipe', 'inherit'] }), { said: '' });
      servers.push(server);
      await once(
        server.stdout.on('data', bytes => (server.said += bytes)),
        'data',
      );
      return server;
    },

    /** Under the host key that the book has made for the machine. `way` are ssh's options for reaching it. */
    async login(host: string, command: string, way = ['-F', lab.paths.sshConfig]): Promise<string> {
      const known = ['-o', `UserKnownHostsFile=${state}/ssh/known_hosts`, '-o', 'StrictHostKeyChecking=yes'];
      const who = ['-i', join(state, 'ssh', 'id_ed25519'), '-l', 'core'];
      return (await execa('ssh', [...way, ...known, ...who, host, command], { stdin: 'ignore' })).stdout;
    },
  };
}
