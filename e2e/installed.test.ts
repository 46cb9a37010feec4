/** Installed by npm into an empty folder, from the packed package and from a git URL: the first chapter runs there. */

import assert from 'node:assert/strict';
import { mkdirSync, mkdtempDisposableSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { after, describe, test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { execa } from 'execa';
import { tempFolder } from '../base/testing/temp-folder.ts';
import { CHECKOUT } from '../runner/state.ts';
import { firstLine } from './support/first-line.ts';

/** npm fetches everything anew, twice; on a busy host that takes long. */
const PATIENCE = { timeout: 40 * 60_000 };
const CHAPTER = 'before/how-to-read';
const folder = tempFolder();
/** As with a global installation, the cache and the packages have no directory in common. */
const cache = mkdtempDisposableSync('/var/tmp/kfs-cache-');
after(() => cache.remove());

/** A reader's: neither the folders nor the settings of whoever runs this test. */
const env = {
  ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !/^(KFS|npm)_/i.test(name))),
  XDG_CACHE_HOME: cache.path,
  XDG_DATA_HOME: join(folder, 'data'),
};
const state = join(folder, 'data', 'kfs');

async function run(cwd: string, program: string, ...args: string[]): Promise<string> {
  return (await execa(program, args, { cwd, env, extendEnv: false })).stdout;
}

async function install(name: string, what: string): Promise<string> {
  const project = join(folder, name);
  mkdirSync(project);
  await run(project, 'npm', 'install', '--prefer-offline', '--no-audit', '--no-fund', what);
  return project;
}

/** Names and times of all that npm has put there. */
const installed = (project: string): string[] => {
  const root = join(project, 'node_modules', 'kubernetes-from-scratch');
  return readdirSync(root, { recursive: true, encoding: 'utf8' })
    .map(file => `${file} ${statSync(join(root, file)).mtimeMs}`)
    .sort();
};

const states = async (project: string): Promise<string[]> => {
  const cells = JSON.parse(await run(project, 'npx', 'kfs', 'status', '--json', CHAPTER));
  return cells.map(({ status }: { status: string }) => status);
};

describe('kfs where npm has installed it', PATIENCE, () => {
  test('the packed package serves the book and runs its first chapter, and writes nothing where it is', async () => {
    const packed = await run(CHECKOUT, 'npm', 'pack', '--json', '--pack-destination', folder);
    const [{ filename }] = JSON.parse(packed);
    const project = await install('packed', join(folder, filename));
    const before = installed(project);

    const npx = execa({
      cwd: project,
      env,
      extendEnv: false,
      stdin: 'ignore',
      stderr: 'inherit',
      reject: false,
    });
    const book = npx`npx kfs start --json --no-open --no-lab --port 0`;
    const said = JSON.parse(await firstLine(book.stdout));
    assert.equal(said.state, state);
    const page = await fetch(new URL(`/${CHAPTER}/`, said.url));
    assert.match(await page.text(), /data-step="first-step"/);
    process.kill(said.pid, 'SIGINT');
    await book;

    await run(project, 'npx', 'kfs', 'run', CHAPTER);
    assert.deepEqual(new Set(await states(project)), new Set(['done']));
    const completion = await run(project, 'npx', 'kfs', 'complete', 'bash');
    assert.ok(completion.includes(join(env.XDG_CACHE_HOME, 'kfs', 'installed', 'current', 'kfs')));
    assert.deepEqual(installed(project), before);
  });

  test('another version beside it, from the git URL, finds the same progress and goes on', async () => {
    const project = await install('from-git', `git+${pathToFileURL(CHECKOUT)}`);
    assert.deepEqual(new Set(await states(project)), new Set(['done']), 'nothing is stale');
    await run(project, 'npx', 'kfs', 'run', CHAPTER);
    assert.deepEqual(readdirSync(join(folder, 'data')), ['kfs']);
  });
});
