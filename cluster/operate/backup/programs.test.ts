import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { KfsError } from '../../../base/errors.ts';
import { statePaths } from '../../../runner/state.ts';
import { testFolder } from '../../../software/testing/folder.ts';
import { ONE } from '../../plan/testing/plans.ts';
import { BackupPrograms } from './programs.ts';

/** Interrupts the script at its first line, and returns all lines. */
async function interrupt(t: TestContext, script: string): Promise<string[]> {
  const paths = statePaths(testFolder(t));
  writeFileSync(paths.plan, `${ONE}backup: { target: 'sftp:me@nas:/b' }\n`);
  mkdirSync(paths.bin);
  writeFileSync(join(paths.bin, 'restore-claim'), `#!/bin/bash\n${script}\n`, { mode: 0o755 });
  const [stop, told] = [new AbortController(), [] as string[]];
  const tell = (line: string) => {
    told.push(line);
    stop.abort();
  };
  const programs = new BackupPrograms(paths, { tell, signal: stop.signal });
  await assert.rejects(programs.run(['restore-claim'], new KfsError('step-failed', '')), {
    code: 'interrupted',
  });
  return told;
}

test('an interruption also ends the programs for which a script waits', async t => {
  const told = await interrupt(t, 'trap "echo tidied" EXIT\nsh -c "echo waiting; sleep 30; echo outlived"');
  assert.deepEqual([told.includes('tidied'), told.includes('outlived')], [true, false]);
});

test("an interruption doesn't wait for another process that holds the output, as ssh's shared connection does", async t => {
  const holder = 'echo waiting; for _ in $(seq 60); do sleep 0.5; echo held; done; echo outlived';
  assert.ok(!(await interrupt(t, `setsid --fork sh -c '${holder}'; sleep 60`)).includes('outlived'));
});
