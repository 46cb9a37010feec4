/** A state directory and its lab, as the slow suites use them: through `kfs`, ssh, and the reader's own programs. */
import { appendFileSync, existsSync, readFileSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { stateWithDisks } from '../../cluster/in-lab/state.ts';
import { loadPlan } from '../../cluster/plan/load.ts';
import type { Plan } from '../../cluster/plan/plan.ts';
import { Lab } from '../../lab/lab.ts';
import { compileBook } from '../../runner/book/compile.ts';
import { CHECKOUT, type StatePaths, statePaths } from '../../runner/state.ts';
import { failure, PASSED, runCommand, type SuiteContext } from '../harness/suite.ts';
import { stepsIn } from './junit.ts';
import { lastStepOf, shortestWay } from './shortest-way.ts';
import { Tally, until } from './trial.ts';

export const KFS = join(CHECKOUT, 'kfs');

/** Starts the lab, or gives it the plan's new machines. It reaches no other network, and the machines stay off. */
export const UP = ['lab', 'up', '--closed', '--no-power'];

const LAST_LINES = 40;
const START_LIMIT_MS = 5 * 60_000;

export interface Ended {
  status: number;
  /** What it printed, both streams. */
  output: string;
}

export function succeeded({ status, output }: Ended): string {
  if (status === 0) return output;
  throw new Error(`status ${status}:\n${output.split('\n').slice(-LAST_LINES).join('\n')}`);
}

/** A method rejects if its command fails, unless its result has the status. */
export class BookLab extends Tally {
  readonly state: string;
  readonly context: SuiteContext;
  readonly log: string;
  readonly paths: StatePaths;
  readonly lab: Lab;

  constructor(state: string, context: SuiteContext) {
    super(context.signal);
    this.state = state;
    this.context = context;
    this.log = join(context.output, 'runs.log');
    this.paths = statePaths(state);
    this.lab = new Lab(this.paths.lab);
  }

  get plan(): Plan {
    return loadPlan(this.paths.plan);
  }

  /** `kfs` with its output on ours; resolves with its exit status. */
  shown(words: string[], signal = this.signal): Promise<number> {
    console.log(`\n$ kfs ${words.join(' ')}`);
    return runCommand(KFS, ['--state', this.state, ...words], signal);
  }

  /** The same as a test of its own. */
  async succeeds(words: string[], signal = this.signal): Promise<void> {
    const status = await this.shown(words, signal);
    this.add(status === 0 ? PASSED : failure(`kfs ${words.join(' ')} ended with status ${status}`));
  }

  /** The same for `kfs run`, whose steps are the tests. Resolves with its JUnit report. */
  async runBook(...words: string[]): Promise<string> {
    const file = join(this.state, 'junit.xml');
    rmSync(file, { force: true });
    const status = await this.shown(['run', ...words, '--junit', file]);
    const report = existsSync(file) ? readFileSync(file, 'utf8') : '';
    this.add(stepsIn(report, `kfs run ${words.join(' ')}`, status));
    return report;
  }

  /** `kfs` with its output in the log. `program` is that of another checkout. */
  async attempt(words: string[], program = KFS): Promise<Ended> {
    appendFileSync(this.log, `\n$ kfs ${words.join(' ')}\n`);
    const from = statSync(this.log).size;
    // The shell opens the log, because execa would pipe to it, and wait for every process that has inherited the pipe.
    const argv = ['-c', 'exec "$@" >> "$0" 2>&1', this.log, program, '--state', this.state, ...words];
    const { exitCode = 137 } = await execa('sh', argv, {
      cwd: CHECKOUT,
      stdio: 'ignore',
      cancelSignal: this.signal,
      forceKillAfterDelay: false,
      cleanup: false,
      reject: false,
    });
    return { status: exitCode, output: readFileSync(this.log).subarray(from).toString() };
  }

  async kfs(...words: string[]): Promise<string> {
    return succeeded(await this.attempt(words));
  }

  /** The output, if the command fails. */
  async problems(...words: string[]): Promise<string[]> {
    const { status, output } = await this.attempt(words);
    return status === 0 ? [] : [output];
  }

  /** Starts `kfs --json`. */
  json(...words: string[]) {
    return execa(KFS, ['--state', this.state, '--json', ...words], {
      reject: false,
      cancelSignal: this.signal,
    });
  }

  /** Runs chapters or steps as a reader does who has said yes to everything. */
  run(...words: string[]): Promise<string> {
    return this.kfs('run', ...words, '--destroy', 'n1');
  }

  /** To the last step of a chapter: from the end of the chapter `after`, or from a new lab with one empty machine. */
  async upTo(chapter: string, after?: string): Promise<void> {
    const { chapters } = await compileBook(CHECKOUT);
    const last = lastStepOf({ chapters }, chapter);
    if (after === undefined) {
      await this.kfs(...UP);
      await this.kfs('run', '--to', 'plan');
    }
    const begun = chapters.findIndex(({ slug }) => slug === after);
    const first = after === undefined ? 'plan-show' : chapters.slice(begun + 1).flatMap(one => one.steps)[0]!;
    await this.run('--from', first, '--to', last);
  }

  /** The same without lessons, drills, and checkpoints, up to the step `last`. The lab is up, with one machine. */
  async build(last: string, after?: string): Promise<void> {
    const manifest = await compileBook(CHECKOUT);
    const done = after ? shortestWay(manifest, after, 1) : [];
    await this.run(...shortestWay(manifest, last, 1).slice(done.length), '--no-save');
  }

  /** Runs a script as root, over the pinned ssh. */
  async root(script: string, machine = 'n1'): Promise<string> {
    const argv = ['-F', this.paths.sshConfig, '-o', 'BatchMode=yes', machine, 'sudo', 'bash', '-s'];
    return (await execa('ssh', argv, { input: script, maxBuffer: 512 * 2 ** 20 })).stdout;
  }

  /** What a program prints that the book has installed on the workstation. */
  async program(name: string, words: string[], input = ''): Promise<string> {
    return (await execa(join(this.paths.bin, name), words, { input, cancelSignal: this.signal })).stdout;
  }

  kubectl(...words: string[]): Promise<string> {
    return this.program('kubectl', words);
  }

  /** What a command prints in a pod of the namespace `book`. */
  inPod(pod: string, ...command: string[]): Promise<string> {
    return this.kubectl('exec', pod, '--namespace=book', '--', ...command);
  }

  /** What a script prints in the reader's shell, and into the log. There, `fails COMMAND` requires the command to fail. */
  async shell(script: string): Promise<string> {
    const text = `exec 2>&1; . "$0"; fails() { ! "$@"; }\n${script}`;
    const { exitCode = 1, stdout } = await execa('bash', ['-ec', text, this.paths.env], {
      stdin: 'ignore',
      stdout: ['pipe', { file: this.log, append: true }],
      cancelSignal: this.signal,
      reject: false,
    });
    return succeeded({ status: exitCode, output: stdout });
  }

  /** The lines of a script's standard output, which stay out of the log. */
  async lines(script: string): Promise<string[]> {
    const argv = ['-o', 'pipefail', '-ec', `. "$0"\n${script}`, this.paths.env];
    return (await execa('bash', argv, { stdin: 'ignore', cancelSignal: this.signal, lines: true })).stdout;
  }

  /** Switches a machine on, unless it is on, and waits until it accepts a login. */
  async powerOn(machine = 'n1'): Promise<void> {
    const end = Date.now() + START_LIMIT_MS;
    await this.lab.power(machine, 'on');
    await this.lab.waitForSsh(machine, START_LIMIT_MS);
    // sshd answers first; users are let in when the file systems of the network are there. Who asks faster than each
    // 5 s is held off by sshd (PerSourcePenalties).
    await until(() => this.root('true', machine), undefined, { timeout: end - Date.now(), pause: 5500 });
  }

  async #isOn(): Promise<boolean> {
    const status = await this.lab.status();
    return status.up && status.machines.some(({ power }) => power !== 'off');
  }

  /** Leaves the machine off. */
  async save(name: string): Promise<void> {
    if (await this.#isOn()) await this.lab.power('n1', 'off');
    await this.lab.save(name, stateWithDisks(this.paths), true);
  }

  /** Starts the machine as it was saved, so many days later. What came since is gone. */
  async restore(name: string, days: number): Promise<void> {
    if (await this.#isOn()) await this.lab.power('n1', 'cut');
    await this.lab.restore(name, [], stateWithDisks(this.paths));
    await this.kfs(...UP);
    await this.kfs(...UP, '--later', String(days));
    await this.powerOn();
  }
}
