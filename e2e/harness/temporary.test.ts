import assert from 'node:assert/strict';
import { existsSync, mkdtempSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { noLab } from '../../lab/testing/support.ts';
import { UP } from '../book/book-lab.ts';
import { runCommand } from './suite.ts';
import { inTemporaryFolder } from './temporary.ts';

test('a lab and a file that a test has left are gone', { skip: noLab, timeout: 600_000 }, async () => {
  const { signal } = new AbortController();
  const folder = await inTemporaryFolder(async environment => {
    const state = mkdtempSync(join(environment.TMPDIR!, 'left-'));
    writeFileSync(join(state, 'file'), '');
    assert.equal(await runCommand('./kfs', ['--state', state, ...UP], signal, environment), 0);
    assert.ok(existsSync(environment.TMPDIR!));
    return environment.TMPDIR!;
  });
  assert.ok(!existsSync(folder));
  const status = await runCommand('pgrep', ['--full', folder], signal);
  assert.equal(status, 1, 'a process still uses the folder');
});
