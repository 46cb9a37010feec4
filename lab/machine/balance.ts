/**
 * Each machine stays on one of the host's processors (processor.ts), but which machines have work changes. Where one
 * processor has more to do than it can while another has time, a machine moves.
 */

import { readFileSync } from 'node:fs';
import { execa } from 'execa';
import { numbersIn, textOf } from './proc.ts';
import { allowedIn } from './processor.ts';

/** Shares of a processor's time. */
const FULL = 0.93;
const HAS_TIME = 0.75;
const RESTING = 0.05;

/** What a machine starts while it moves stays behind, and is looked for again. */
const ROUNDS = 3;

/** A machine is a group of processes. */
export interface Load {
  group: number;
  processor: number;
  /** A share of a processor's time. */
  used: number;
}

export interface Move {
  group: number;
  to: number;
}

/** The move that evens out most, or undefined. `busy`: each processor, with the share of its time that it worked. */
export function chooseMove(machines: Load[], busy: Map<number, number>): Move | undefined {
  const sorted = [...busy].sort(([, one], [, other]) => one - other);
  const [[to, least], [from, most]] = [sorted[0]!, sorted.at(-1)!];
  const sharing = machines.filter(({ processor, used }) => processor === from && used > RESTING);
  if (most < FULL || least > HAS_TIME || sharing.length < 2) return undefined;
  const surplus = (most - least) / 2;
  const unfit = ({ used }: Load) => Math.abs(used - surplus);
  const [best] = sharing.sort((one, other) => unfit(one) - unfit(other));
  return best && { group: best.group, to };
}

interface Process {
  id: number;
  parent: number;
  group: number;
  /** With its children that have ended, in the kernel's ticks. */
  ticks: number;
}

/** One line of /proc/PID/stat; a program's name may contain anything. */
export function processIn(stat: string): Process {
  const [, parent, group, ...rest] = stat
    .slice(stat.lastIndexOf(')') + 2)
    .split(' ')
    .map(Number);
  const ticks = rest.slice(8, 12).reduce((sum, one) => sum + one, 0);
  return { id: Number.parseInt(stat, 10), parent: parent!, group: group!, ticks };
}

/** Each processor's ticks in /proc/stat: all, and those without work. */
export function processorsIn(stat: string): Map<number, { all: number; idle: number }> {
  const lines = [...stat.matchAll(/^cpu(\d+) (.*)$/gm)];
  return new Map(
    lines.map(([, processor, text]) => {
      const ticks = text!.split(' ').map(Number).slice(0, 8);
      return [
        Number(processor),
        { all: ticks.reduce((sum, one) => sum + one, 0), idle: ticks[3]! + ticks[4]! },
      ];
    }),
  );
}

/** Of the machines that a keeper has started. */
export class Balance {
  readonly #keeper: number;
  readonly #processors = allowedIn(readFileSync('/proc/self/status', 'utf8'));
  #ticks = new Map<number, number>();
  readonly #stat: () => string;
  #before: ReturnType<typeof processorsIn>;

  /** `keeper`: its number in /proc, as everywhere in here. `stat` tells how busy the host's processors are. */
  constructor(keeper: number, stat = () => readFileSync('/proc/stat', 'utf8')) {
    this.#keeper = keeper;
    this.#stat = stat;
    this.#before = processorsIn(stat());
  }

  /** Compares with the look before. */
  async look(): Promise<void> {
    const move = chooseMove(...this.#loads());
    for (let round = 0; move && round < ROUNDS; round++) {
      const left = tasksOf(move.group).filter(({ processor }) => processor !== move.to);
      if (left.length === 0) return;
      // What has ended meanwhile makes no difference.
      const input = left.map(({ inside }) => inside).join('\n');
      await execa({ input, reject: false })`xargs --max-args=1 taskset --cpu-list --pid ${move.to}`;
    }
  }

  #loads(): [Load[], Map<number, number>] {
    const now = processorsIn(this.#stat());
    const passed = (processor: number, what: 'all' | 'idle') =>
      now.get(processor)![what] - (this.#before.get(processor)?.[what] ?? 0);
    const own = this.#processors.filter(processor => now.has(processor));
    const busy = new Map(own.map(one => [one, 1 - passed(one, 'idle') / Math.max(passed(one, 'all'), 1)]));
    const time = Math.max(...own.map(processor => passed(processor, 'all')), 1);
    const processes = allProcesses();
    const ticks = new Map<number, number>();
    for (const { group, ticks: added } of processes) ticks.set(group, (ticks.get(group) ?? 0) + added);
    const machines = processes
      .filter(({ id, parent, group }) => parent === this.#keeper && group === id)
      .flatMap(({ group }) => {
        const allowed = allowedIn(textOf(`/proc/${group}/status`));
        const used = (ticks.get(group)! - (this.#ticks.get(group) ?? ticks.get(group)!)) / time;
        return allowed.length === 1 ? [{ group, processor: allowed[0]!, used }] : [];
      });
    this.#ticks = ticks;
    this.#before = now;
    return [machines, busy];
  }
}

const allProcesses = (): Process[] =>
  numbersIn('/proc').flatMap(id => {
    const stat = textOf(`/proc/${id}/stat`);
    return stat ? [processIn(stat)] : [];
  });

/** The threads of a group, the leader's first, because it starts the others; `inside` is the number in the lab. */
function tasksOf(group: number): { inside: string; processor: number | undefined }[] {
  const members = allProcesses().filter(one => one.group === group);
  return members
    .sort((one, other) => Number(other.id === group) - Number(one.id === group))
    .flatMap(({ id }) => numbersIn(`/proc/${id}/task`).map(task => textOf(`/proc/${id}/task/${task}/status`)))
    .flatMap(status => {
      const inside = status.match(/^NSpid:.*\s(\d+)$/m)?.[1];
      const allowed = allowedIn(status);
      return inside ? [{ inside, processor: allowed.length === 1 ? allowed[0] : undefined }] : [];
    });
}
