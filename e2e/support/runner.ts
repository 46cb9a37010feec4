/** A real `kfs start` for a test: the small book in a folder of its own, with or without machines behind sshd. */

import { type ChildProcess, spawn } from 'node:child_process';
import {
  appendFileSync,
  cpSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir, userInfo } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { replaceFile } from '../../base/replace-file.ts';
import { end } from '../../lab/testing/end.ts';
import { cannotRunSshd, TestSshd } from '../../runner/machine/testing/sshd.ts';
import { CHECKOUT } from '../../runner/state.ts';
import { firstLine } from './first-line.ts';

const KFS = join(CHECKOUT, 'kfs');

export class BookRunner {
  readonly #dir = mkdtempSync(join(tmpdir(), 'kfs-e2e-'));
  readonly book = join(this.#dir, 'book');
  readonly state = join(this.#dir, 'state');
  url = '';
  #process: ChildProcess | undefined;
  #sshds = new Map<string, TestSshd>();

  /**
   * `machines` are made of as many sshds on loopback. `book` is a folder of e2e/fixtures, unless `chapter` is the
   * text of the book's only page. Runners with the same folder `sites` build a book's pages only once.
   */
  static async start({ machines = [] as string[], book = 'small', sites = '', chapter = '' } = {}) {
    const runner = new BookRunner();
    try {
      if (chapter) replaceFile(join(runner.book, 'content/docs/part/chapter.mdx'), chapter);
      else cpSync(join(CHECKOUT, 'e2e', 'fixtures', book), runner.book, { recursive: true });
      if (sites) {
        for (const folder of [sites, runner.state]) mkdirSync(folder, { recursive: true });
        symlinkSync(sites, join(runner.state, 'site'));
      }
      if (machines.length > 0) await runner.#makeMachines(machines);
      await runner.up();
      // The search index comes last, with the whole site.
      await (await fetch(`${runner.origin}/pagefind/pagefind.js`)).text();
      return runner;
    } catch (error) {
      await runner.stop();
      throw error;
    }
  }

  /** Starts the program (again), by default on another port each time. */
  async up(port = '0'): Promise<void> {
    const args = ['start', '--json', '--no-open', '--port', port, '--book', this.book, '--state', this.state];
    const child = spawn(KFS, args, { stdio: ['ignore', 'pipe', 'inherit'] });
    this.#process = child;
    const line = await firstLine(child.stdout);
    const said = JSON.parse(line);
    if (!said.url) throw new Error(`kfs start: ${line}`);
    this.url = said.url;
  }

  async down(): Promise<void> {
    if (this.#process) await end(this.#process, 'SIGINT');
  }

  async stop(): Promise<void> {
    await this.down();
    await Promise.all([...this.#sshds.values()].map(sshd => sshd.stop()));
    rmSync(this.#dir, { recursive: true, force: true, maxRetries: 5 });
  }

  [Symbol.asyncDispose] = this.stop;

  /** Starts another command for the same book and state directory. */
  kfs(...words: string[]) {
    return execa(KFS, ['--book', this.book, '--state', this.state, ...words], {
      reject: false,
      all: true,
      stdin: 'ignore',
      env: { FORCE_COLOR: '0' },
    });
  }

  get origin(): string {
    return new URL(this.url).origin;
  }

  /** `down` takes the machine off the network, and `up` brings it back. */
  machine(name: string): TestSshd {
    return this.#sshds.get(name)!;
  }

  /** A file below `$HOME` of a machine. */
  fileOn(name: string, path: string): string {
    return join(this.machine(name).dir, 'home', path);
  }

  /** A page's address, with the token. */
  at(path: string): string {
    return `${this.origin}${path}${new URL(this.url).hash}`;
  }

  /** Changes a chapter on disk, as an author does. */
  edit(chapter: string, from: string, to: string): void {
    const file = join(this.book, 'content', 'docs', chapter);
    writeFileSync(file, readFileSync(file, 'utf8').replace(from, to));
  }

  /** Changes the plan on disk, as its owner does in an editor. */
  editPlan(from: string, to: string): void {
    const file = join(this.state, 'cluster.yaml');
    writeFileSync(file, readFileSync(file, 'utf8').replace(from, to));
  }

  async #makeMachines(names: string[]): Promise<void> {
    const missing = cannotRunSshd();
    if (missing) throw new Error(missing);
    mkdirSync(join(this.state, 'ssh'), { recursive: true });
    const ways: string[] = [];
    for (const [index, name] of names.entries()) {
      const sshd = await TestSshd.start();
      this.#sshds.set(name, sshd);
      const [type, key] = readFileSync(join(sshd.dir, 'host.pub'), 'utf8').split(' ');
      appendFileSync(join(this.state, 'ssh', 'known_hosts'), `${name} ${type} ${key}\n`);
      const hosts = `${name} ${name}.kfs.home.arpa 10.99.0.${index + 11}`;
      ways.push(`Host ${hosts}
  HostName 127.0.0.1
  Port ${sshd.port}
  ProxyCommand none
  IdentityFile ${sshd.dir}/user`);
    }
    // A machine that a test adds to the plan has no sshd, and its address may be somebody's real one.
    ways.push('Host *', '  ProxyCommand false');
    const way = join(this.#dir, 'way.config');
    writeFileSync(way, `${ways.join('\n')}\n`);
    writeFileSync(join(this.state, 'cluster.yaml'), planOf(names, way));
  }
}

const planOf = (names: string[], way: string): string => `# The plan of a test; this comment must stay.
name: small
domain: kfs.home.arpa
network:
  subnet: 10.99.0.0/24
  router: 10.99.0.1
  workstation: 10.99.0.2 # this laptop
api:
  address: 10.99.0.${names.length < 3 ? 11 : 10}
ssh:
  user: ${userInfo().username}
  config: ${way}
machines:
${names.map((name, index) => machineOf(name, index, index < (names.length < 3 ? 1 : 3))).join('')}`;

const machineOf = (name: string, index: number, controls: boolean): string => `  - name: ${name}
    mac: 52:54:00:00:00:${String(index + 11)}
    address: 10.99.0.${index + 11}
    roles: [${controls ? 'etcd, control, storage, node' : 'node'}]
    disk: /dev/sda
${controls ? '    data: [/dev/sdb]\n' : ''}`;
