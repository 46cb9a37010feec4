/** WeTTY, a terminal for the browser, as a peer: fetched once through npm, reached over the same sshd as ours. */

import { spawn } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { userInfo } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { execa } from 'execa';
import { lastLine } from '../../../base/words.ts';
import { end } from '../../../lab/testing/end.ts';
import { freePort, type TestSshd } from '../../../runner/machine/testing/sshd.ts';
import { CHECKOUT } from '../../../runner/state.ts';

const FOLDER = join(CHECKOUT, 'node_modules', '.cache', 'kfs-bench', 'wetty');
/** Its terminal library in the build for Linux that this project has too: nothing is compiled. */
const PACKAGES = { wetty: '3.2.0', 'node-pty': 'npm:@lydell/node-pty@1.1.0', 'socket.io-client': '4.8.4' };
/** Characters after which its page acknowledges. */
const COMMIT = 262_144;

/** Undefined when it is there, else why not. */
export async function cannotGetWetty(): Promise<string | undefined> {
  const wanted = JSON.stringify({ private: true, dependencies: PACKAGES });
  const manifest = join(FOLDER, 'package.json');
  const stamp = join(FOLDER, '.installed');
  if (existsSync(stamp) && readFileSync(stamp, 'utf8') === wanted) return undefined;
  rmSync(FOLDER, { recursive: true, force: true });
  mkdirSync(FOLDER, { recursive: true });
  writeFileSync(manifest, wanted);
  const env = { PATH: `${dirname(process.execPath)}${delimiter}${process.env.PATH}` };
  const argv = ['install', '--ignore-scripts', '--no-audit', '--no-fund', '--loglevel=error'];
  const { failed, message } = await execa('npm', argv, { cwd: FOLDER, env, timeout: 45_000, reject: false });
  if (failed) return `WeTTY cannot be fetched through npm (${lastLine(message!)})`;
  writeFileSync(stamp, wanted);
  return undefined;
}

interface Socket {
  on(event: string, listener: (data: string) => void): Socket;
  emit(event: string, data: number): void;
  close(): void;
}

export type Wetty = Awaited<ReturnType<typeof startWetty>>;

/** Serves `command` on that sshd's machine. */
export async function startWetty(sshd: TestSshd, command: string) {
  const port = await freePort();
  const ssh = ['--force-ssh', '--ssh-host', sshd.name, '--ssh-port', String(sshd.port)];
  ssh.push('--ssh-user', userInfo().username, '--ssh-auth', 'publickey', '--ssh-config', sshd.configFile);
  ssh.push('--known-hosts', join(sshd.dir, 'known_hosts'), '--command', command);
  const program = join(FOLDER, 'node_modules', 'wetty', 'build', 'main.js');
  const child = spawn(process.execPath, [program, '--host', '127.0.0.1', '--port', String(port), ...ssh], {
    cwd: FOLDER,
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  await new Promise<void>((resolve, reject) => {
    child.once('exit', () => reject(new Error('WeTTY ended')));
    child.stdout.on('data', text => String(text).includes('Server started') && resolve());
  });
  return { read: () => readFrom(port), end: () => end(child) };
}

/** Reads the command's output as its page does; milliseconds from asking for the page to the end, and bytes. */
async function readFrom(port: number): Promise<{ ms: number; bytes: number }> {
  const module = join(FOLDER, 'node_modules', 'socket.io-client', 'build', 'esm-debug', 'index.js');
  const { io } = (await import(pathToFileURL(module).href)) as {
    io(url: string, options: object): Socket;
  };
  const began = performance.now();
  const options = { path: '/socket.io', transports: ['websocket'], reconnection: false };
  const socket = io(`http://127.0.0.1:${port}`, options);
  let bytes = 0;
  let counted = 0;
  return new Promise((done, fail) => {
    socket.on('connect_error', error => fail(new Error(`WeTTY: ${error}`)));
    socket.on('data', data => {
      bytes += data.length;
      for (counted += data.length; counted >= COMMIT; counted -= COMMIT) socket.emit('commit', COMMIT);
    });
    socket.on('logout', () => {
      socket.close();
      done({ ms: performance.now() - began, bytes });
    });
  });
}
