/** Blank machines that join while no runner works on the workstation: nobody does more than press their buttons. */
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { CHECKOUT } from '../../runner/cli/context.ts';
import type { Counts } from '../../runner/cli/test/suite.ts';
import { duration } from '../../runner/duration.ts';
import { inTurn, succeeds, sumOf } from './book-run.ts';
import { JOIN_LIMIT_MS, timedFromPowerOn } from './power-on.ts';

const LOOK_MS = 30_000;

interface Status {
  machines: { name: string; handed?: { joins?: boolean } }[];
}

/** Both are in the lab; the plan has the first, and the second describes itself. */
export async function joinWhileAway(
  state: string,
  [armed, unknown]: [string, string],
  signal: AbortSignal,
): Promise<Counts> {
  const orders = [
    ['plan', 'remove', unknown, '--plan-only'],
    ['install', 'arm', armed, '--join'],
    ['install', 'welcome', '1', '--for', '24h'],
    ['install', 'away'],
  ];
  const away = await inTurn(orders.map(order => () => succeeds(state, order, signal)));
  if (away.failed > 0) return away;
  const names = [armed, unknown];
  const joined = await timedFromPowerOn(state, names, signal, async () => {
    const late = await waitUntilJoined(state, names, signal);
    if (late.length > 0)
      process.stdout.write(`${late.join(', ')} didn't join in ${duration(JOIN_LIMIT_MS)}\n`);
    const counts = { passed: names.length - late.length, failed: late.length, skipped: 0 };
    return sumOf(counts, await succeeds(state, ['install', 'back'], signal));
  });
  return sumOf(away, joined);
}

/** Resolves with those that haven't when the time is over. */
async function waitUntilJoined(state: string, names: string[], signal: AbortSignal): Promise<string[]> {
  let late = names;
  for (const end = Date.now() + JOIN_LIMIT_MS; late.length > 0 && Date.now() < end && !signal.aborted; ) {
    await sleep(LOOK_MS, undefined, { signal }).catch(() => {});
    const asked = spawnSync(join(CHECKOUT, 'kfs'), ['--state', state, '--json', 'install', 'status'], {
      encoding: 'utf8',
    });
    // The services move from machine to machine, so that now and then nobody answers.
    if (asked.status !== 0) continue;
    const { machines } = JSON.parse(asked.stdout) as Status;
    const joined = machines.flatMap(({ name, handed }) => (handed?.joins === false ? [name] : []));
    late = names.filter(name => !joined.includes(name));
  }
  return late;
}
