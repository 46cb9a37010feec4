import assert from 'node:assert/strict';
import { test } from 'node:test';
import { tempFolder } from '../../base/testing/temp-folder.ts';
import type { Cell } from '../events.ts';
import { statePaths } from '../state.ts';
import { openJournal } from './journal.ts';
import { noteSilence, withLink } from './link.ts';

test('a step is shown as plainly running only while a runner hears from it', t => {
  const paths = statePaths(tempFolder(t));
  const cell: Cell = { step: 'slow', subject: 'n1', status: 'running', reason: 'running', run: 'r1' };
  const journal = openJournal(paths);
  noteSilence(paths, 'r1', true);
  assert.equal(withLink(paths, cell).status, 'lost');
  noteSilence(paths, 'r1', false);
  assert.deepEqual(withLink(paths, cell), cell);
  journal.close();
  assert.match(withLink(paths, cell).reason, /no runner follows it/);
});
