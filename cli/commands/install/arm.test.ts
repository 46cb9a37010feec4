/** Commands of `kfs install` while somebody else has the plan and the keys. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Command } from 'commander';
import { register } from './arm.ts';
import type { InstallContext } from './context.ts';

/** The words that would be run there. Nothing here knows a plan, so whatever worked here would fail. */
async function commandInCluster(line: string): Promise<string[]> {
  const seen: string[][] = [];
  const program = new Command().exitOverride().configureOutput({ writeErr: () => {} });
  register(
    program,
    () =>
      ({
        commandInCluster: async (words: string[]) => {
          seen.push(words);
          return ['true'];
        },
      }) as unknown as InstallContext,
  );
  await program.parseAsync(['install', ...line.split(' ')], { from: 'user' });
  return seen[0]!;
}

test('they go there as they were typed, without what was left out', async () => {
  assert.deepEqual(await commandInCluster('arm n4 --join'), ['arm', 'n4', '--join']);
  assert.deepEqual(await commandInCluster('arm --minutes 90 n4'), ['arm', 'n4', '--minutes', '90']);
  assert.deepEqual(await commandInCluster('welcome 2 --for 24h'), ['welcome', '2', '--for', '24h']);
  assert.deepEqual(await commandInCluster('disarm n4'), ['disarm', 'n4']);
  assert.deepEqual(await commandInCluster('status'), ['status']);
});

test('a wrong port or an empty value is refused before anything begins', async () => {
  for (const line of [
    'serve --port=abc',
    'serve --port=-1',
    'serve --boot-port=65536',
    'serve --address=',
    'boot --out=x --port=1.5',
  ])
    await assert.rejects(commandInCluster(line), { code: 'commander.invalidArgument' }, line);
});
