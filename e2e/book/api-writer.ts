/**
 * A program for the lab's network: `api-writer.ts STATE` writes the next number to the API twice a second, until its input
 * ends. It prints a line of JSON for each number that was acknowledged.
 */
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import type { IncomingMessage } from 'node:http';
import { Agent, request } from 'node:https';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { loadPlan } from '../../cluster/plan/load.ts';
import { statePaths } from '../../runner/state.ts';

export interface Write {
  /** When the first try began, milliseconds since the epoch. */
  at: number;
  /** Until the acknowledgement, with all tries. */
  ms: number;
  /** More than one if the API refused the write, or didn't answer. */
  tries: number;
  /** The API had a smaller number than the last one that it had acknowledged. */
  lost: boolean;
}

const NAME = 'growing';
const EVERY_MS = 500;
const AGAIN_MS = 200;
const PATIENCE_MS = 5000;

const paths = statePaths(process.argv[2]!);
const { api } = loadPlan(paths.plan)!;
const pem = (file: string) => readFileSync(join(paths.pki, file));
const agent = new Agent({
  keepAlive: true,
  servername: api.name,
  ca: pem('kubernetes/ca.crt'),
  allowPartialTrustChain: true,
  cert: pem('people/admin.crt'),
  key: pem('people/admin.key'),
});

/** Even and odd numbers have a field each, so the answer to a write also tells whether the one before is still there. */
const fieldOf = (number: number) => (number % 2 === 0 ? 'even' : 'odd');

/** Resolves with the number in the other field. */
async function write(number: number): Promise<number> {
  const data = { [fieldOf(number)]: String(number) };
  const asking = request({
    agent,
    host: api.address,
    port: 6443,
    method: 'PATCH',
    path: `/api/v1/namespaces/default/configmaps/${NAME}?fieldManager=${fieldOf(number)}`,
    headers: { 'content-type': 'application/apply-patch+yaml' },
    signal: AbortSignal.timeout(PATIENCE_MS),
  }).end(JSON.stringify({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: NAME }, data }));
  const [answer] = (await once(asking, 'response')) as [IncomingMessage];
  const found = (await json(answer)) as { message?: string; data?: Record<string, string> };
  if (answer.statusCode! > 201) throw new Error(found.message);
  return Number(found.data?.[fieldOf(number - 1)] ?? 0);
}

process.stdin.on('end', () => process.exit()).resume();
for (let number = 1; ; number++) {
  const at = Date.now();
  let before: number | undefined;
  let tries = 0;
  for (; before === undefined; tries++) before = await write(number).catch(() => sleep(AGAIN_MS, undefined));
  const written: Write = { at, ms: Date.now() - at, tries, lost: before < number - 1 };
  process.stdout.write(`${JSON.stringify(written)}\n`);
  await sleep(EVERY_MS);
}
