/** A book on a machine of the lab, in a state directory of its own: for suites that treat it badly and look after. */
import { execFile, spawn } from 'node:child_process';
import { appendFileSync, closeSync, mkdtempSync, openSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { stateWithDisks } from '../../cluster/in-lab/state.ts';
import { Lab } from '../../lab/lab.ts';
import { probe } from '../../lab/probe.ts';
import { compileBook } from '../../runner/book/compile.ts';
import { CHECKOUT, statePaths } from '../../runner/state.ts';
import { type Counts, failure, type Suite, type SuiteContext } from '../harness/suite.ts';
import { asRoot, powerOn } from './as-root.ts';
import { tellKept } from './fresh-lab.ts';

const KFS = join(CHECKOUT, 'kfs');
const MACHINE = 'n1';

/** A suite that needs a lab: where none can run it fails, with the reason. */
export const inLab =
  (run: Suite['run']): Suite['run'] =>
  async context => {
    const lacks = probe().filter(({ ok, needed }) => needed && !ok);
    const why = lacks.map(({ what, why }) => `${what}: ${why}`).join('; ');
    return why ? failure(`didn't run: this host can't run a lab: ${why}`) : run(context);
  };

/** The same, with a lab of its own, of which nothing is left, unless it is to be kept. */
export const inBookLab = (
  name: string,
  work: (lab: BookLab, context: SuiteContext) => Promise<Counts>,
): Suite['run'] =>
  inLab(async context => {
    const log = join(context.output, 'runs.log');
    const lab = new BookLab(name, log, context.signal);
    process.stdout.write(`what is run prints to ${log}\n`);
    try {
      return await work(lab, context);
    } finally {
      if (context.keep) tellKept(lab.state);
      else await lab.end();
    }
  });

export interface Ended {
  status: number;
  /** What it printed, both streams. */
  output: string;
}

export class BookLab {
  readonly state: string;
  readonly paths: ReturnType<typeof statePaths>;
  readonly lab: Lab;
  readonly log: string;
  readonly #signal: AbortSignal;

  /** Everything that commands print goes to `log`. What runs when `signal` aborts is ended. */
  constructor(name: string, log: string, signal: AbortSignal) {
    this.state = mkdtempSync(join(tmpdir(), `kfs-${name}-`));
    this.paths = statePaths(this.state);
    this.lab = new Lab(this.paths.lab);
    this.log = log;
    this.#signal = signal;
  }

  /** A lab with one machine whose disk is empty, and everything up to the first step that needs the machine. */
  async begin(): Promise<Ended> {
    const up = await this.kfs('lab', 'up', '--closed', '--no-power');
    return up.status === 0 ? this.kfs('run', '--to', 'plan') : up;
  }

  #execute(program: string, args: string[]): Promise<Ended> {
    appendFileSync(this.log, `\n$ kfs ${args.join(' ')}\n`);
    const from = readFileSync(this.log).length;
    const log = openSync(this.log, 'a');
    const child = spawn(program, ['--state', this.state, ...args], {
      cwd: CHECKOUT,
      stdio: ['ignore', log, log],
      signal: this.#signal,
    });
    closeSync(log);
    const output = () => readFileSync(this.log).subarray(from).toString();
    return new Promise<Ended>((resolve, reject) => {
      child.once('error', error => error.name !== 'AbortError' && reject(error));
      child.once('close', code => {
        resolve({ status: code ?? 137, output: output() });
      });
    });
  }

  kfs(...args: string[]): Promise<Ended> {
    return this.#execute(KFS, args);
  }

  /** The same with the program of another checkout. */
  kfsOf(checkout: string, ...args: string[]): Promise<Ended> {
    return this.#execute(join(checkout, 'kfs'), args);
  }

  /** Runs chapters or steps as a reader does who has said yes to everything. */
  run(...args: string[]): Promise<Ended> {
    return this.kfs('run', ...args, '--destroy', MACHINE);
  }

  /** To the last step of a chapter; from the first step after another chapter, or after the plan. */
  async upTo(chapter: string, after?: string): Promise<Ended> {
    const { chapters } = await compileBook(CHECKOUT);
    const last = chapters.find(({ slug }) => slug === chapter)?.steps.at(-1);
    if (last === undefined) throw new Error(`the book has no steps in ${chapter}`);
    const begun = chapters.findIndex(({ slug }) => slug === after);
    const first = after === undefined ? 'plan-show' : chapters.slice(begun + 1).flatMap(one => one.steps)[0]!;
    return this.run('--from', first, '--to', last);
  }

  /** Runs a script as root on the machine; rejects when it fails. */
  root(script: string): Promise<string> {
    return asRoot(this.paths.sshConfig, MACHINE, script);
  }

  /** What the reader's own kubectl prints; rejects when it fails. */
  async kubectl(...args: string[]): Promise<string> {
    return (await promisify(execFile)(join(this.paths.bin, 'kubectl'), args)).stdout;
  }

  /** What a command prints in a pod of the namespace `book`. */
  inPod(pod: string, ...command: string[]): Promise<string> {
    return this.kubectl('exec', pod, '--namespace=book', '--', ...command);
  }

  async powerOn(): Promise<void> {
    await powerOn(this.lab, this.paths.sshConfig, MACHINE);
  }

  async cutPower(): Promise<void> {
    await this.lab.power(MACHINE, 'cut');
  }

  async isOn(): Promise<boolean> {
    const status = await this.lab.status();
    return status.up && status.machines.some(({ power }) => power !== 'off');
  }

  /** Leaves the machine off. */
  async save(name: string): Promise<void> {
    if (await this.isOn()) await this.lab.power(MACHINE, 'off');
    await this.lab.save(name, stateWithDisks(this.paths), true);
  }

  /** As it was saved: what came since is gone. Leaves the machine off. */
  async restore(name: string): Promise<void> {
    if (await this.isOn()) await this.cutPower();
    await this.lab.restore(name, [], stateWithDisks(this.paths));
    const up = await this.kfs('lab', 'up', '--closed', '--no-power');
    if (up.status !== 0) throw new Error(`the lab does not come up after a restore: ${up.output}`);
  }

  async end(): Promise<void> {
    await this.lab.down({ erase: true });
    rmSync(this.state, { recursive: true, force: true });
  }
}
