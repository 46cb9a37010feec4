/**
 * Two busy groups of processes on the first of two processors, balanced as a keeper does it. Prints the processor of each
 * leader and of what it has started.
 */
import { type ChildProcess, spawn } from 'node:child_process';
import { readFileSync, readlinkSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { Balance } from '../machine/balance.ts';
import { allowedIn } from '../machine/processor.ts';

const LIMIT_MS = 60_000;

const busy = 'while :; do :; done';
const start = (processor: string): ChildProcess =>
  spawn('taskset', ['--cpu-list', processor, 'sh', '-c', `sh -c '${busy}' & ${busy}`], { detached: true });

const own = readlinkSync('/proc/self');
const childrenOf = (id: string): string[] =>
  readFileSync(`/proc/${id}/task/${id}/children`, 'utf8').trim().split(' ');
const processorsOf = (id: string): number[] => allowedIn(readFileSync(`/proc/${id}/status`, 'utf8'));

const [first, other] = process.argv.slice(2);
const machines = [start(first!), start(first!)];
try {
  await sleep(500);
  // On a busy host no processor is idle, so the other one is only reported as idle.
  let ticks = 0;
  const stat = () => `cpu${first} ${++ticks} 0 0 0 0\ncpu${other} 0 0 0 ${ticks} 0\n`;
  const balance = new Balance(Number(own), stat);
  const found = () =>
    childrenOf(own).map(leader => [leader, ...childrenOf(leader)].map(id => processorsOf(id).join()));
  for (const end = Date.now() + LIMIT_MS; Date.now() < end; await sleep(500)) {
    await balance.look();
    if (new Set(found().map(([leader]) => leader)).size === 2) break;
  }
  process.stdout.write(JSON.stringify(found().sort()));
} finally {
  for (const { pid } of machines) process.kill(-pid!, 'SIGKILL');
}
