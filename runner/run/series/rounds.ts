/** Runs what is left to do until nothing is: steps make others stale, which then run as well. */
import type { ErrorCode } from '../../../base/errors.ts';
import { isGood } from '../../events.ts';
import type { CellRef } from '../cells/subjects.ts';
import type { Runner, RunResult } from '../runner.ts';
import type { Closed } from './closure.ts';

/** With more rounds than this, steps make each other stale. */
const MOST_ROUNDS = 4;

/** Refusals that no amount of waiting changes. */
const PERMANENT: ErrorCode[] = [
  'needs-unproven',
  'confirmation-missing',
  'host-key-changed',
  'host-key-unknown',
];

export interface Round {
  results: RunResult[];
  /** The reader has ended the series. */
  stopped: boolean;
}

/** Why the rounds ended early. After `failed`, another try may succeed. `stuck` needs the reader. */
export interface Obstacle {
  kind: 'failed' | 'stuck' | 'stopped';
  cell?: CellRef;
  reason: string;
}

export const obstacleInWords = ({ cell, reason }: Obstacle): string =>
  cell ? `\`${cell.step}\` for ${cell.subject}: ${reason}` : reason;

/** `left` is asked again before each round. Resolves with undefined when nothing is left. */
export async function inRounds(
  runner: Pick<Runner, 'cell'>,
  left: () => Closed,
  run: (cells: CellRef[]) => Promise<Round>,
  off: string[] = [],
): Promise<Obstacle | undefined> {
  for (let round = 1; ; round++) {
    const { cells, blocked } = left();
    if (cells.length === 0) return blocked && blockage(runner, blocked, off);
    if (round > MOST_ROUNDS)
      return { kind: 'stuck', cell: cells[0], reason: `the step is still left after ${MOST_ROUNDS} rounds` };
    const ended = await run(cells);
    const obstacle = obstacleIn(ended);
    // A step of this round has made the need stale, so the next round selects it.
    const hasNewNeed = firstBad(ended)?.code === 'needs-unproven' && !ended.stopped && round < MOST_ROUNDS;
    if (obstacle && !hasNewNeed) return obstacle;
  }
}

const firstBad = ({ results }: Round): RunResult | undefined =>
  results.find(({ outcome }) => !isGood(outcome));

export function obstacleIn(round: Round): Obstacle | undefined {
  if (round.stopped || round.results.some(({ outcome }) => outcome === 'stopped'))
    return { kind: 'stopped', reason: 'you stopped the steps' };
  const bad = firstBad(round);
  if (!bad) return undefined;
  const { step, subject, reason, code } = bad;
  return { kind: code && PERMANENT.includes(code) ? 'stuck' : 'failed', cell: { step, subject }, reason };
}

function blockage(
  runner: Pick<Runner, 'cell'>,
  { cell, need }: NonNullable<Closed['blocked']>,
  off: string[],
): Obstacle {
  const needs = `it needs \`${need.step}\` on ${need.subject}`;
  if (off.includes(need.subject))
    return { kind: 'failed', cell, reason: `${needs}, and that machine doesn't respond` };
  const status = runner.cell(need.step, need.subject)?.status;
  const command = status === 'stale' ? 'kfs run --stale' : `kfs run --to ${need.step}`;
  return {
    kind: 'stuck',
    cell,
    reason: `${needs}, which is ${status} and doesn't run unless you ask: \`${command}\``,
  };
}
