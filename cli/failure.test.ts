import assert from 'node:assert/strict';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { test } from 'node:test';
import { createCli } from './create-cli.ts';
import { failureOf } from './failure.ts';

const { filename, dirname } = import.meta;
const failure = (work: Promise<unknown>, json = false) =>
  work.then(
    () => assert.fail(),
    error => failureOf(error, json),
  );

test('a wrong path gets a message with the path and what to do', async () => {
  for (const [path, use] of [
    [`${filename}.none`, readFile],
    [`${filename}/below`, mkdir],
    [dirname, (path: string) => writeFile(path, '')],
  ] as [string, (path: string) => Promise<unknown>][]) {
    const { stderr, exitCode } = await failure(use(path));
    assert.match(stderr.replace(path, 'PATH'), /^kfs: can't use PATH: .+\n {2}→ .+\n$/);
    assert.equal(exitCode, 3);
  }
});

test('a bug keeps its stack, and a program still gets JSON', () => {
  const { stdout, stderr } = failureOf(new TypeError('oops'), true);
  assert.equal(JSON.parse(stdout).error.code, 'internal');
  assert.match(stderr, /^ +at /m);
});

test('with --json, a wrong command line and the version are JSON', async () => {
  const run = async (...words: string[]) => {
    let printed = '';
    const cli = await createCli(['lint'], true);
    cli.configureOutput({
      writeOut: text => {
        printed += text;
      },
      writeErr: () => {},
    });
    const { stdout, exitCode } = await failure(cli.parseAsync(words, { from: 'user' }), true);
    return { ...JSON.parse(printed + stdout), exitCode };
  };
  for (const words of [[], ['frobnicate'], ['--nope'], ['--state', '', 'lint']]) {
    const { error, exitCode } = await run(...words);
    assert.deepEqual([error.code, exitCode], ['usage', 2]);
  }
  assert.match((await run('--version')).version, /^\d+\.\d+\.\d+/);
});
