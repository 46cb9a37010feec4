/** Two nodes mount one volume, and the driver of the first pauses after each of its commands in turn. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import type { BookLab } from '../book/book-lab.ts';

/** Sends an order to the function `racer` of `on-node.py`, and resolves with its answer. */
type Ask = (order: string) => Promise<string>;

/** Rejects if both nodes get the volume, or if the volume loses a write. */
export async function race(lab: BookLab): Promise<void> {
  await using slow = await racer(lab, 'n1');
  await using fast = await racer(lab, 'n2');
  await fast.ask('create');
  assert.equal(await fast.ask('stage 0'), 'mounted');
  await fast.ask('vanish');
  let commands = 1;
  while (await round(slow.ask, fast.ask, commands)) commands++;
  await fast.ask('delete');
}

/** Begins with the lock of a client that is gone, so both also race for the fencing. False if there was no pause. */
async function round(slow: Ask, fast: Ask, commands: number): Promise<boolean> {
  const begun = await slow(`stage ${commands}`);
  const second = await fast('stage 0');
  const first = begun === 'paused' ? await slow('resume') : begun;
  process.stdout.write(`pause after command ${commands}: the first ${first}, the second ${second}\n`);
  assert.ok([first, second].includes('refused'), 'both nodes have mounted the volume');
  const winner = first === 'mounted' ? slow : fast;
  assert.equal(await winner('stage 0'), 'mounted');
  assert.equal(await winner('append x'), 'x'.repeat(commands));
  await winner('vanish');
  return begun === 'paused';
}

async function racer({ paths, signal }: BookLab, machine: string): Promise<{ ask: Ask } & AsyncDisposable> {
  // Standard input carries the orders, so the program goes in an argument.
  const program = readFileSync(join(import.meta.dirname, 'on-node.py'), 'base64');
  const command = `sudo python3 -c "$(echo ${program} | base64 --decode)" racer`;
  const ssh = execa('ssh', ['-F', paths.sshConfig, machine, command], {
    stderr: 'inherit',
    reject: false,
    cancelSignal: signal,
  });
  const answers = ssh[Symbol.asyncIterator]();
  const answer = async (order: string): Promise<string> => {
    const { value } = await answers.next();
    assert.ok(value, `${machine} has no answer to “${order}”`);
    return value;
  };
  await answer('start');
  return {
    ask: order => {
      ssh.stdin.write(`${order}\n`);
      return answer(order);
    },
    [Symbol.asyncDispose]: async () => {
      ssh.stdin.end();
      assert.equal((await ssh).exitCode, 0, `the trial on ${machine} has failed, or left something behind`);
    },
  };
}
