/** What one call of `kfs` costs, with the programs that it waits for. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { scratch } from './scratch.ts';

export const GNU_TIME = { package: 'time', probe: '/usr/bin/time', why: 'measures the peak memory' };

export interface Cost {
  /** Seconds of processor time, user and system. */
  processor: number;
  /** Seconds on the clock. */
  elapsed: number;
  /** MiB of the largest process. */
  memory: number;
  exitCode: number;
}

/** GNU time counts only hundredths of a second, which is half of Node's start. Bash counts thousandths. */
const TIMED = `LC_NUMERIC=C TIMEFORMAT='%3U %3S %3R'
{ time /usr/bin/time --quiet --format=%M --output="$0" "$@" 2>&3; } 3>&2 2>>"$0"`;

/** Rejects if the command has failed. With `mayFind`, exit code 1 without an error means that it has found something. */
export async function costOf(argv: string[], { cwd = '.', mayFind = false } = {}): Promise<Cost> {
  using folder = scratch();
  const file = join(folder.path, 'cost');
  const { exitCode, stderr } = await execa('bash', ['-c', TIMED, file, ...argv], {
    cwd,
    stdio: ['ignore', 'ignore', 'pipe'],
    reject: false,
  });
  const hasFound = exitCode === 1 && mayFind && !/^kfs: |^Node\.js v/m.test(stderr);
  if (exitCode !== 0 && !hasFound) throw new Error(`exit code ${exitCode}: ${stderr.slice(0, 400).trim()}`);
  const [kibibytes, user, system, elapsed] = readFileSync(file, 'utf8').split(/\s/).map(Number);
  return { processor: user! + system!, elapsed: elapsed!, memory: kibibytes! / 1024, exitCode };
}

/** The cheapest of up to five runs. A slow command runs less often, because noise and cold caches matter less to it. */
export async function cheapest(measure: () => Promise<Cost>): Promise<Cost> {
  const costs: Cost[] = [];
  for (let spent = 0; costs.length < 5 && spent < (costs.length === 1 ? 4 : 1); ) {
    costs.push(await measure());
    spent += costs.at(-1)!.processor;
  }
  return costs.sort((a, b) => a.processor - b.processor)[0]!;
}

export const nodeStart = (): Promise<Cost> => cheapest(() => costOf([process.execPath, '-e', '0']));

export const costText = ({ processor, memory }: Cost): string =>
  `${processor.toFixed(processor < 0.1 ? 3 : 2)} s, ${memory.toFixed(0)} MiB`;
