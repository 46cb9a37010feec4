/** Runs `observer.py` on a machine, over an ssh connection of its own, which ends when this process does. */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { execa } from 'execa';
import { parseJson } from '../../../base/parse-json.ts';
import { plain } from '../../../base/plain-line.ts';
import { lastLine } from '../../../base/words.ts';
import { channelArgv } from '../../../runner/machine/argv.ts';
import type { Role } from '../../plan/plan.ts';
import { evidenceLine, type Line } from './evidence.ts';

export interface ObserverSettings {
  namespace: string;
  roles: Role[];
  /** Their state is reported at the start, and each later start. */
  units: string[];
  auditLog: string;
  /** The observer ends after this time, even if its connection seems to be alive. */
  seconds: number;
  /** A unit that is stopped until the request `resume`, the observer's end, or `stopSeconds`. */
  stop?: string;
  stopSeconds?: number;
}

type Request = ['etcd', key: string] | ['request', host: string, dns: string] | ['resume'];

/** The program comes on stdin, so that sudo doesn't write it to the journal. */
export const PYTHON = ['python3', '-I', '-c', 'import json; exec(json.loads(input()))'];
const DONE = '{"source": "done", "text": ""}';
const GOODBYE_MS = 15_000;

export const overSsh = (name: string, configFile: string): string[] => [
  'ssh',
  ...channelArgv({ name, configFile }, 'none', `sudo ${PYTHON.slice(0, -1).join(' ')} '${PYTHON.at(-1)}'`),
];

export class Observer {
  /** Resolves when the machine is being observed, or has turned out not to be. */
  readonly ready: Promise<void>;
  isAlive = true;
  readonly #child;
  readonly #ended: Promise<void>;
  readonly #waiting: (() => void)[] = [];
  #isClosing = false;

  constructor(machine: string, argv: string[], settings: ObserverSettings, heard: (line: Line) => void) {
    // Detached, because Ctrl-C is for this process, which then closes the observer in order.
    this.#child = execa(argv[0]!, argv.slice(1), {
      detached: true,
      reject: false,
      buffer: { stdout: false },
    });
    this.#child.stdin.on('error', () => {});
    createInterface(this.#child.stdout).on('line', text => {
      if (text === DONE) return this.#waiting.shift()?.();
      const { data } = evidenceLine.safeParse(parseJson(text));
      if (data && !this.#isClosing) heard({ ...data, machine });
    });
    this.#ended = this.#child.then(({ stderr }) => {
      this.isAlive = false;
      if (!this.#isClosing)
        heard({ source: 'blind', machine, text: plain(lastLine(stderr)) || 'the connection ended' });
      for (const done of this.#waiting.splice(0)) done();
    });
    const program = readFileSync(join(import.meta.dirname, 'observer.py'), 'utf8');
    this.ready = this.#send(program, settings);
  }

  /** Resolves when the evidence for it has been heard. */
  ask(...request: Request): Promise<void> {
    return this.#send(request);
  }

  async close(): Promise<void> {
    this.#isClosing = true;
    this.#child.stdin.end();
    const overdue = setTimeout(() => this.#child.kill(), GOODBYE_MS);
    await this.#ended;
    clearTimeout(overdue);
  }

  async #send(...values: unknown[]): Promise<void> {
    if (!this.isAlive || this.#isClosing) return;
    this.#child.stdin.write(values.map(value => `${JSON.stringify(value)}\n`).join(''));
    await new Promise<void>(done => this.#waiting.push(done));
  }
}
