/** A cluster that has grown by its power buttons alone survives the machine with the API's address. */
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { execa } from 'execa';
import type { Health } from '../../cluster/observe/health/model.ts';
import { CHECKOUT, statePaths } from '../../runner/state.ts';
import type { Counts } from '../harness/suite.ts';
import { holds } from './trial.ts';

const API_LIMIT_MS = 10_000;
const PATIENCE_MS = 10 * 60_000;

const kfs = (state: string, ...words: string[]) =>
  execa(join(CHECKOUT, 'kfs'), ['--state', state, '--json', ...words], { reject: false });

export async function survives(state: string, signal: AbortSignal): Promise<Counts> {
  const trial = async () => {
    const { name } = (await withReserve(state, signal)).machines.find(one => one.hasApiAddress)!;
    await kfs(state, 'lab', 'power', name, 'cut');
    const pause = await untilApiAnswers(state);
    process.stdout.write(`the API answered ${Math.round(pause)} ms after ${name} had lost its power\n`);
    const { stdout } = await kfs(state, 'health');
    await kfs(state, 'lab', 'power', name, 'on');
    await withReserve(state, signal);
    return [
      ...(pause > API_LIMIT_MS ? ['the API was away for too long'] : []),
      ...(stdout.includes('one is missing already') ? [] : [`kfs health doesn't miss ${name}`]),
    ];
  };
  return holds('the cluster survives a machine', signal, trial);
}

async function withReserve(state: string, signal: AbortSignal): Promise<Health> {
  for (const end = Date.now() + PATIENCE_MS; ; await sleep(15_000, undefined, { signal })) {
    const { stdout } = await kfs(state, 'health');
    if (stdout.includes('You can lose one machine now')) return JSON.parse(stdout);
    if (Date.now() > end) throw new Error(stdout);
  }
}

/** At the shared address, as a client on the lab's network sees it. A list needs etcd, too. */
async function untilApiAnswers(state: string): Promise<number> {
  const ask = `. "$0"; cd "$KFS_PKI"
curl --fail --silent --noproxy '*' --connect-timeout 1 --max-time 2 --retry 30 --retry-all-errors --retry-delay 1 \\
  --cacert kubernetes/anchor.crt --cert people/admin.crt --key people/admin.key \\
  "https://$KFS_API_ADDRESS:6443/api/v1/namespaces"`;
  const { failed, durationMs } = await kfs(
    state,
    'lab',
    'exec',
    '--',
    'bash',
    '-c',
    ask,
    statePaths(state).env,
  );
  return failed ? Number.POSITIVE_INFINITY : durationMs;
}
