/** A reader without the runner, who has only terminals, the page's commands, and the text of each step. */
import { appendFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { Lab } from '../../lab/lab.ts';
import type { Step } from '../../runner/book/manifest.ts';
import { type HandsAction, handsAction, secondsAway } from '../../runner/run/attempt/hands-action.ts';
import { hostOf } from '../../runner/run/cells/subjects.ts';
import { CHECKOUT, statePaths } from '../../runner/state.ts';
import { commands } from './page.ts';
import type { Paste } from './pastes.ts';
import { type Pasted, Terminal } from './terminal.ts';

const MACHINE_LIMIT_MS = 15 * 60_000;
const PATIENCE_MS = 2000;

/** The titles of the page's commands for what a step asks of a person. */
const FAILURES: Partial<Record<HandsAction, string>> = {
  cut: 'Pull the plug',
  unplug: 'Pull the cable',
  flap: 'Pull the cable',
  freeze: 'Freeze',
  switch: 'Restart the switch',
  blackout: 'Pull all plugs',
  'cut-others': 'Pull the other plugs',
};

export class Reader {
  readonly #state: string;
  readonly #log: string;
  readonly #signal: AbortSignal;
  readonly #terminals = new Map<string, Terminal>();

  /** Everything that the terminals show goes to `log`. */
  constructor(state: string, log: string, signal: AbortSignal) {
    this.#state = state;
    this.#log = log;
    this.#signal = signal;
    signal.addEventListener('abort', () => this.closeTerminals(), { once: true });
  }

  /** Types commands in the checkout that write or change the plan. */
  async changePlan(lines: string): Promise<void> {
    await (await this.#open('checkout')).type(lines + commands('After a change of the plan'));
    this.closeTerminals();
  }

  closeTerminals(): void {
    for (const name of this.#terminals.keys()) this.#close(name);
  }

  /** The step, then its check; rejects with the screen of the one that has failed. */
  async take({ step, subject }: Paste): Promise<void> {
    const host = hostOf(step, subject);
    if (step.handsMs !== undefined) await this.#useHands(step, subject);
    else if (step.kind === 'gate') await this.#untilItPasses(step, step.text, host, subject);
    else {
      const terminal = await this.#terminal(host, subject);
      const ran = await terminal.paste(step.text, step.timeoutMs);
      if (!step.reboots || ran.status !== undefined) mustPass(ran);
      if (step.reboots) {
        await terminal.backOnWorkstation(MACHINE_LIMIT_MS);
        this.#close(`${subject} ${subject}`);
      }
    }
    if (step.check) await this.#untilItPasses(step, step.check.text, host, subject);
  }

  async #untilItPasses(step: Step, text: string, host: string, subject: string): Promise<void> {
    const terminal = await this.#terminal(host, subject);
    const end = Date.now() + step.settleMs;
    let ran = await terminal.paste(text, step.timeoutMs);
    while (ran.status && Date.now() < end) {
      await sleep(PATIENCE_MS, undefined, { signal: this.#signal });
      ran = await terminal.again(step.timeoutMs);
    }
    mustPass(ran);
  }

  async #useHands(step: Step, machine: string): Promise<void> {
    const terminal = await this.#terminal('workstation', 'workstation');
    const action = handsAction(step.text);
    const title = action && FAILURES[action];
    if (action === 'install') {
      await terminal.type(commands('Install', machine));
      await new Lab(statePaths(this.#state).lab).waitForOff(machine, MACHINE_LIMIT_MS);
      await terminal.type(commands('After the installation', machine));
    } else if (title) {
      const seconds = secondsAway(step.text) ?? 60;
      await terminal.type(commands(title, machine).replace('sleep 60', `sleep ${seconds}`));
    } else throw new Error(`the page has no commands for \`${step.id}\``);
    this.#close(`${machine} ${machine}`);
  }

  async #terminal(host: string, subject: string): Promise<Terminal> {
    const name = `${host} ${subject}`;
    const known = this.#terminals.get(name);
    if (known) return known;
    const terminal = await this.#open(name);
    await terminal.type(commands('On the workstation'));
    if (host !== 'workstation') await this.#logIn(terminal, host);
    else if (subject !== 'workstation') await terminal.type(commands('For a machine', subject));
    await terminal.type(commands('In each terminal'));
    return terminal;
  }

  async #logIn(terminal: Terminal, machine: string): Promise<void> {
    for (const end = Date.now() + MACHINE_LIMIT_MS; Date.now() < end; ) {
      await terminal.type(commands('Log in', machine));
      if (!terminal.isOnWorkstation) return terminal.type(commands('On the machine'));
      await sleep(PATIENCE_MS, undefined, { signal: this.#signal });
    }
    throw new Error(`${machine} accepts no login`);
  }

  async #open(name: string): Promise<Terminal> {
    this.#signal.throwIfAborted();
    const terminal = await Terminal.open(CHECKOUT, this.#state, text => appendFileSync(this.#log, text));
    this.#terminals.set(name, terminal);
    return terminal;
  }

  #close(name: string): void {
    this.#terminals.get(name)?.close();
    this.#terminals.delete(name);
  }
}

function mustPass({ status, screen }: Pasted): void {
  if (status === 0) return;
  const what = status === undefined ? 'the connection has ended' : `exit status ${status}`;
  throw new Error(`${what}:\n${screen.split('\n').slice(-30).join('\n')}`);
}
