/** A cluster that has grown by its power buttons alone survives the machine with the API's address. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Health } from '../../cluster/observe/health/model.ts';
import type { BookLab } from './book-lab.ts';

const API_LIMIT_MS = 10_000;
const PATIENCE_MS = 10 * 60_000;

export async function survives(lab: BookLab): Promise<string[]> {
  const { name } = (await withReserve(lab)).machines.find(one => one.hasApiAddress)!;
  await lab.json('lab', 'power', name, 'cut');
  const pause = await untilApiAnswers(lab);
  console.log(`the API answered ${Math.round(pause)} ms after ${name} had lost its power`);
  const { stdout } = await lab.json('health');
  await lab.json('lab', 'power', name, 'on');
  await withReserve(lab);
  return [
    ...(pause > API_LIMIT_MS ? ['the API was away for too long'] : []),
    ...(stdout.includes('one is missing already') ? [] : [`kfs health doesn't miss ${name}`]),
  ];
}

async function withReserve(lab: BookLab): Promise<Health> {
  for (const end = Date.now() + PATIENCE_MS; ; await sleep(15_000, undefined, { signal: lab.signal })) {
    const { stdout } = await lab.json('health');
    if (stdout.includes('You can lose one machine now')) return JSON.parse(stdout);
    if (Date.now() > end) throw new Error(stdout);
  }
}

/** At the shared address, as a client on the lab's network sees it. A list needs etcd, too. */
async function untilApiAnswers(lab: BookLab): Promise<number> {
  const ask = `. "$0"; cd "$KFS_PKI"
curl --fail --silent --noproxy '*' --connect-timeout 1 --max-time 2 --retry 30 --retry-all-errors --retry-delay 1 \\
  --cacert kubernetes/anchor.crt --cert people/admin.crt --key people/admin.key \\
  "https://$KFS_API_ADDRESS:6443/api/v1/namespaces"`;
  const { failed, durationMs } = await lab.json('lab', 'exec', '--', 'bash', '-c', ask, lab.paths.env);
  return failed ? Number.POSITIVE_INFINITY : durationMs;
}
