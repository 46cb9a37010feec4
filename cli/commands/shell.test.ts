import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';
import { replaceFile } from '../../base/replace-file.ts';
import { tempFolder } from '../../base/testing/temp-folder.ts';
import { assertFails, kfsIn } from '../../cluster/testing/kfs.ts';
import { statePaths } from '../../runner/state.ts';

test("a command and a shell find the book's commands, and keep their options and exit codes", t => {
  const { root, bin } = statePaths(tempFolder(t));
  replaceFile(join(bin, 'logsql'), '#!/bin/sh\necho "$KFS_STATE $*"; exit 7\n', 0o755);
  const shell = (input: string, ...words: string[]) =>
    kfsIn(root, { input, env: { SHELL: '/bin/sh' } })('shell', ...words);
  for (const { exitCode, stdout } of [shell('', 'logsql', '--json', '-'), shell('logsql --json -')])
    assert.deepEqual([exitCode, stdout], [7, `${root} --json -\n`]);
  assertFails(shell('', 'gitops', 'status'), 2, /no command gitops.*the chapter that installs it/s);
});
