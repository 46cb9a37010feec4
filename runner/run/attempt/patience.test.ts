import assert from 'node:assert/strict';
import { mkdirSync, readdirSync } from 'node:fs';
import { test } from 'node:test';
import { KfsError } from '../../../base/errors.ts';
import { tempFolder } from '../../../base/testing/temp-folder.ts';
import { statePaths } from '../../state.ts';
import type { ActiveRun } from '../active-run.ts';
import type { Core } from '../core.ts';
import { withPatience } from './execute.ts';

test('a machine that comes back right after a failed attempt is locked again, and no longer counts as silent', async t => {
  const paths = statePaths(tempFolder(t));
  mkdirSync(paths.transcripts, { recursive: true });
  const calls: string[] = [];
  const call = async (name: string) => {
    if (calls.push(name) <= 2) throw new KfsError('machine-unreachable', 'no answer');
    return readdirSync(paths.transcripts);
  };
  const core = { paths, patienceMs: 60_000, detached: new AbortController().signal } as Core;
  const active = { run: 'one', fields: { stay: { lock: () => call('lock') } } } as unknown as ActiveRun;
  assert.deepEqual(await withPatience(core, active, () => call('work')), []);
  assert.deepEqual(calls, ['work', 'lock', 'lock', 'work']);
});
