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
await_port() { until (: > "/dev/tcp/127.0.0.1/$1") 2> /dev/null; do sleep 0.1; done; }
stand_in sudo 'exec "$@"'
stand_in systemctl 'cat /run/test/unit-state 2> /dev/null || true'`;

/** The texts of these steps, for `onMachine`. */
export const steps = (...ids: string[]): string =>
  ids.map(id => stepById(book, id).text.replaceAll(/(?<![\w.])\/etc\//g, '/run/etc/')).join('');

export const checks = (id: string): string => stepById(book, id).check?.text ?? '';

const NAMESPACES = ['--map-root-user', '--net', '--mount', '--pid', '--fork', '--kill-child', '--mount-proc'];

/**
 * Returns the lines that the script prints. `stand_in NAME TEXT` installs a program that exists only in a cluster,
 * `await_port PORT` waits for a server on loopback, and `$NODE` is Node.
 */
export async function onMachine(script: string, env: Record<string, string> = {}): Promise<string[]> {
  const { stdout } = await execa('unshare', [...NAMESPACES, 'bash', '-ec', `${MACHINE}\n${script}`], {
    env: {
      NODE: process.execPath,
      ...env,
      PATH: '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin',
    },
    extendEnv: false,
    stdin: 'ignore',
    timeout: 1_200_000,
  });
  return stdout.split('\n');
}

/** What a test in `cluster.d` prints, and then `BAD` if it fails, when the API answers with these lists. */
export function clusterTest(step: string, name: string, lists: object[][]): Promise<string[]> {
  const script = `${steps(step)}
mkdir -p /run/etc/kubernetes/pki; stand_in curl 'echo "$LISTS"'
sh -eu /run/etc/kfs/cluster.d/${name}.sh 2>&1 || echo BAD`;
  return onMachine(script, { LISTS: lists.map(items => JSON.stringify({ items })).join('') });
}
