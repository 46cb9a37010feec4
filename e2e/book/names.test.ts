/** A long suite would need an hour to find that a step or an option has another name. */
import assert from 'node:assert/strict';
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import type { Command } from 'commander';
import { createCli } from '../../cli/create-cli.ts';
import { builtWith, manifest } from '../../cluster/testing/book.ts';
import { alerts, applications, backup, lab } from '../../cluster/testing/plan.ts';
import { CHECKOUT } from '../../runner/state.ts';
import { optionalSteps, shortestWay } from './shortest-way.ts';

const SOURCES = globSync('e2e/{aged,book,by-hand,living,upgraded,volumes}/*.{ts,sh}', { cwd: CHECKOUT })
  .filter(file => !file.endsWith('.test.ts'))
  .map(file => ({ file, text: readFileSync(join(CHECKOUT, file), 'utf8') }));

const found = (pattern: RegExp) =>
  SOURCES.flatMap(({ file, text }) => [...text.matchAll(pattern)].map(match => ({ file, match })));

/** These only look like steps. */
const OTHER_NAMES = /^(kfs-.*|first-(edition|pages)|node-pty|metrics-server)$/;

test('the book has each step, page, and chapter that a suite names', () => {
  const names = new Set(manifest.steps.flatMap(({ id, page, chapter }) => [id, page, chapter]));
  const prefixes = new Set([...names].map(name => /^[a-z-]+\/|^[a-z]+-/.exec(name)?.[0]));
  const named = found(/'(([a-z-]+\/|[a-z]+-)[a-z-]+)'/g).filter(({ match }) => prefixes.has(match[2]));
  assert.ok(named.length > 100);
  assert.deepEqual(
    named
      .filter(
        ({ match: [, name] }) =>
          !names.has(name!) && !names.has(`one-machine/${name}`) && !OTHER_NAMES.test(name!),
      )
      .map(({ file, match }) => `${file}: ${match[1]}`),
    [],
  );
});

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

test('kfs has each command and option that a suite uses', async () => {
  const cli = await createCli();
  const calls = found(CALL).map(({ file, match: [, runs, list] }) => {
    const words = [
      ...list!
        .replace('...UP', "'lab', 'up'")
        .replace(/\bjoin\(.*\)/, '')
        .matchAll(/['`]([^'`]*)['`]/g),
    ].map(one => one[1]!);
    return { file, words: runs ? ['run', ...words] : words };
  });
  const scripts = found(IN_SCRIPT).map(({ file, match }) => ({ file, words: match[1]!.split(' ') }));
  assert.ok(calls.length > 100 && scripts.length > 30);
  assert.deepEqual(
    [...calls, ...scripts].flatMap(({ file, words }) =>
      mistakesIn(cli, words).map(word => `${file}: ${word} in kfs ${words.join(' ')}`),
    ),
    [],
  );
});

test('the shortest way, and the optional chapters after it, lack no step that they need', async () => {
  const plan = lab({
    ...{ backup, alerts, operators: ['cloudnative-pg'], metrics: { days: 30, gibibytes: 2 } },
    applications: { ...applications, public: { domain: 'example.org', provider: 'dnsupdate', server: '' } },
    gitops: { repository: 'ssh://git@10.77.0.2/apps', hostKey: '', branch: 'main', namespaces: ['feeds'] },
  });
  const what = [...shortestWay(manifest, 'proof-shop-open', 1), ...optionalSteps(manifest)];
  const { refusals, ran } = await builtWith(plan, { what });
  assert.deepEqual(refusals, []);
  assert.ok(ran.includes('gitops-status n1'));
});
