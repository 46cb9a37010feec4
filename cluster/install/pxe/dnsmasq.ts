/** Runs dnsmasq for as long as we live: it needs root's ports, and it must be silent when nobody looks after it. */
import { existsSync, readFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import type { Readable } from 'node:stream';
import { execa, execaSync } from 'execa';
import { KfsError } from '../../../base/errors.ts';
import { findProgram } from '../../../base/host-packages.ts';
import { borrowTools } from '../../../software/builder/tools.ts';

export interface Dnsmasq {
  /** Starts it again, after its configuration has changed. */
  again(): void;
  /** Resolves when it has ended, by itself or because it was asked to. */
  ended: Promise<number>;
  stop(): Promise<void>;
}

/**
 * Each line on standard input starts it again, with its configuration as it is then, and the end of the input ends it:
 * who started it may have no right to signal it, or may have been killed. If dnsmasq is asked to end while it begins, it
 * has an error's status, so the shell is told of it first (USR1). Ctrl-C reaches everybody on a terminal, and is left to us.
 */
const GUARD = `
trap '' INT HUP
trap 'asked=yes' USR1
exec 3<&0
while true; do
  asked=no status=0
  "$@" 3<&- </dev/null &
  server=$!
  { read -r line; last=$?; kill -USR1 $$; kill "$server"; exit "$last"; } <&3 2>/dev/null &
  reader=$!
  wait "$server" || status=$?
  test "$asked" = yes || { kill "$reader"; exit "$status"; }
  wait "$server"
  wait "$reader" || exit 0
done
`;

/** Throws when it cannot have its ports. `onLine` gets what it logs. */
export async function startDnsmasq(config: string, onLine: (line: string) => void): Promise<Dnsmasq> {
  await borrowTools(['dnsmasq']);
  const prefix = asRoot();
  // It reads packets from anybody, so it must be neither root nor the owner of the keys once it has its ports.
  const mode = canChangeUser() ? ['--keep-in-foreground', '--user=nobody'] : ['--no-daemon'];
  const dnsmasq = [findProgram('dnsmasq')!, ...mode, `--conf-file=${config}`, '--pid-file='];
  const [program, ...words] = [...prefix, 'sh', '-c', GUARD, 'kfs-dnsmasq', ...dnsmasq];
  // A signal would end only the guard. The end of its input ends dnsmasq too.
  const child = execa(program!, words, { buffer: false, reject: false, cleanup: false });
  child.stdin.on('error', () => {}); // it has ended, which `ended` tells
  const ended = child.then(({ exitCode }) => exitCode ?? 1);
  await started([child.stdout, child.stderr], ended, onLine);
  return {
    again: () => void child.stdin.write('\n'),
    ended,
    stop: async () => {
      child.stdin.end();
      await ended;
    },
  };
}

const NOBODY = 65_534;

/** False in a user namespace that has only one user, such as a lab's. */
function canChangeUser(): boolean {
  if (!existsSync('/proc/self/uid_map')) return true;
  const read = (name: string) => readFileSync(`/proc/self/${name}`, 'utf8').trim();
  const hasNobody = (map: string) =>
    read(map)
      .split('\n')
      .map(line => line.trim().split(/\s+/).map(Number))
      .some(([first = 0, , count = 0]) => first <= NOBODY && NOBODY < first + count);
  return read('setgroups') === 'allow' && hasNobody('uid_map') && hasNobody('gid_map');
}

/** How a command is run as root: sudo may ask for a password, once, and here. */
function asRoot(): string[] {
  if (process.getuid?.() === 0) return [];
  process.stderr.write('The ports of DHCP and TFTP belong to root, so sudo may ask for your password.\n');
  if (findProgram('sudo') && !execaSync('sudo', ['-v'], { stdio: 'inherit', reject: false }).failed)
    return ['sudo', '-n'];
  throw new KfsError('host-unsupported', 'only root may serve machines that boot over the network', {
    next: 'run the command as a user who may use sudo, or leave out --boot',
  });
}

function started(output: Readable[], ended: Promise<number>, onLine: (line: string) => void): Promise<void> {
  return new Promise((resolve, reject) => {
    const said: string[] = [];
    for (const stream of output)
      createInterface({ input: stream }).on('line', line => {
        said.push(line);
        if (said.length > 20) said.shift();
        if (/dnsmasq\S*: started, /.test(line)) resolve();
        onLine(line);
      });
    void ended.then(() => reject(failure(said.join('\n'))));
  });
}

function failure(said: string): KfsError {
  const taken = /already in use/.test(said);
  return new KfsError('refused', `dnsmasq didn't start: ${said.replace(/^\s*dnsmasq: /gm, '').trim()}`, {
    next: taken
      ? 'find the DHCP or TFTP server that runs on this computer, and end it: sudo ss -lunp "sport = :67 or sport = :69 or sport = :4011"'
      : 'correct what it says, or leave out --boot',
  });
}
