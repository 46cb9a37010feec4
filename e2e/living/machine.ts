/**
 * Runs the book's own programs for a machine in namespaces that have no way out. Its directories are empty file systems in
 * memory, and /etc of the book is /run/etc.
 */
import { execa } from 'execa';
import { compileBook, stepById } from '../../runner/book/compile.ts';
import { CHECKOUT } from '../../runner/state.ts';

export const book = await compileBook(CHECKOUT);

const MACHINE = `ip link set lo up
for directory in /run /usr/local /var/lib; do mount -t tmpfs tmpfs "$directory"; done
mkdir -p /usr/local/bin /usr/local/sbin /run/etc /run/test
cd /run/test
stand_in() { printf '#!/bin/bash\n%s\n' "$2" > "/usr/local/bin/$1"; chmod +x "/usr/local/bin/$1"; }
stand_in sudo 'exec "$@"'
stand_in systemctl 'cat /run/test/unit-state 2> /dev/null || true'`;

/** The texts of these steps, for `onMachine`. */
export const steps = (...ids: string[]): string =>
  ids.map(id => stepById(book, id).text.replaceAll(/(?<![\w.])\/etc\//g, '/run/etc/')).join('');

export const checks = (id: string): string => stepById(book, id).check?.text ?? '';

const NAMESPACES = ['--map-root-user', '--net', '--mount', '--pid', '--fork', '--kill-child', '--mount-proc'];

/** Returns the lines that the script prints. `stand_in NAME TEXT` installs a program that exists only in a cluster. */
export async function onMachine(script: string, env: Record<string, string> = {}): Promise<string[]> {
  const { stdout } = await execa('unshare', [...NAMESPACES, 'bash', '-ec', `${MACHINE}\n${script}`], {
    env: { ...env, PATH: '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin' },
    extendEnv: false,
    stdin: 'ignore',
    timeout: 1_200_000,
  });
  return stdout.split('\n');
}
