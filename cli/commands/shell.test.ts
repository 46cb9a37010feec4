import assert from 'node:assert/strict';
import { mkdirSync, mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { execa } from 'execa';
import { CHECKOUT, statePaths } from '../../runner/state.ts';

test("a command and a shell find the book's commands, and keep their options and exit codes", async () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'kfs-shell-'));
  const { root, bin } = statePaths(folder.path);
  mkdirSync(bin);
  writeFileSync(join(bin, 'logsql'), '#!/bin/sh\necho "$KFS_STATE $*"; exit 7\n', { mode: 0o755 });
  const shell = (input: string, ...words: string[]) =>
    execa(join(CHECKOUT, 'kfs'), ['--state', root, 'shell', ...words], {
      input,
      env: { SHELL: '/bin/sh' },
      reject: false,
    });
  for (const { exitCode, stdout } of [
    await shell('', 'logsql', '--json', '-'),
    await shell('logsql --json -'),
  ])
    assert.deepEqual([exitCode, stdout], [7, `${root} --json -`]);
  const missing = await shell('', 'gitops', 'status');
  assert.equal(missing.exitCode, 2);
  assert.match(missing.stderr, /no command gitops.*the chapter that installs it/s);
});
