import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Command } from 'commander';
import { inSuites } from '../e2e/book/sources.ts';
import { createCli } from './create-cli.ts';

/** The calls of `BookLab` and `TestCluster` that take a command line. */
const CALL =
  /(?:\.(?:kfs|steps|attempt|attemptSteps|json|problems|shown|succeeds|whenWell|(run|runBook))\(|passes\(cluster,)((?:[^()]|\((?:[^()]|\([^()]*\))*\))*)/g;
const IN_SCRIPT = /(?:^|\(`|[;(] ?)(?: *|fails |timeout \S+ )(?:kfs|undo) ([^\n`;|)>]*)/gm;

/** What is wrong with the commands and options among these words. */
function mistakesIn(cli: Command, words: string[]): string[] {
  const path = [cli];
  for (const word of words.filter(word => /^[a-z]/.test(word))) {
    const { commands } = path.at(-1)!;
    if (commands.length === 0) break;
    const command = commands.find(one => one.name() === word);
    if (!command) return [word];
    path.push(command);
  }
  // The command is in a variable.
  if (path.length === 1) return [];
  const options = path.flatMap(({ options }) => options.map(({ long }) => long));
  const own = words.includes('--') ? words.slice(0, words.indexOf('--')) : words;
  return own.filter(word => word.startsWith('--') && !options.includes(word.split('=')[0]));
}

test('kfs has each command and option that a long suite uses', async () => {
  const cli = await createCli();
  const calls = inSuites(CALL).map(({ file, match: [, runs, list] }) => {
    const words = [
      ...list!
        .replace('...UP', "'lab', 'up'")
        .replace(/\bjoin\(.*\)/, '')
        .matchAll(/['`]([^'`]*)['`]/g),
    ].map(one => one[1]!);
    return { file, words: runs ? ['run', ...words] : words };
  });
  const scripts = inSuites(IN_SCRIPT).map(({ file, match }) => ({ file, words: match[1]!.split(' ') }));
  assert.ok(calls.length > 100 && scripts.length > 30);
  assert.deepEqual(
    [...calls, ...scripts].flatMap(({ file, words }) =>
      mistakesIn(cli, words).map(word => `${file}: ${word} in kfs ${words.join(' ')}`),
    ),
    [],
  );
});
