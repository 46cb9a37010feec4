import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { KfsError } from '../../../base/errors.ts';
import { testFolder } from '../../../software/testing/folder.ts';
import { ONE } from '../../plan/testing/plans.ts';
import { statePaths } from '../../state.ts';
import { BackupPrograms } from './programs.ts';

test('an interruption also ends the programs for which a script waits', async t => {
  const paths = statePaths(testFolder(t));
  writeFileSync(paths.plan, `${ONE}backup: { target: 'sftp:me@nas:/b' }\n`);
  mkdirSync(paths.bin);
  const script = '#!/bin/bash\ntrap "echo tidied" EXIT\nsh -c "echo waiting; sleep 30; echo outlived"\n';
  writeFileSync(join(paths.bin, 'restore-claim'), script, { mode: 0o755 });
  const [stop, told] = [new AbortController(), [] as string[]];
  const tell = (line: string) => {
    told.push(line);
    stop.abort();
  };
  const programs = new BackupPrograms(paths, { tell, signal: stop.signal });
  await assert.rejects(programs.run(['restore-claim'], new KfsError('step-failed', '')), {
    code: 'interrupted',
  });
  assert.deepEqual([told.includes('tidied'), told.includes('outlived')], [true, false]);
});
