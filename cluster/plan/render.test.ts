import assert from 'node:assert/strict';
import { chmodSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { tempFolder } from '../../base/testing/temp-folder.ts';
import { statePaths } from '../../runner/state.ts';
import { renderState } from './render.ts';
import { planIn } from './testing/parsed.ts';
import { ONE, replaced } from './testing/plans.ts';

const state = (t: TestContext) => statePaths(join(tempFolder(t), 'state'));

const modeOf = (file: string): string => (statSync(file).mode & 0o777).toString(8);

test('both files are written, readable by their owner alone', t => {
  const paths = state(t);
  assert.deepEqual(renderState(planIn(ONE), paths), [paths.env, paths.sshConfig]);
  assert.match(readFileSync(paths.env, 'utf8'), /^export KFS_CLUSTER='home'$/m);
  assert.deepEqual([paths.env, paths.sshConfig].map(modeOf), ['600', '600']);
  assert.deepEqual([paths.root, dirname(paths.sshConfig), paths.work].map(modeOf), ['700', '700', '700']);
});

test('what is as it should be is not written again', t => {
  const paths = state(t);
  renderState(planIn(ONE), paths);
  const before = statSync(paths.env).ino;
  assert.deepEqual(renderState(planIn(ONE), paths), []);
  assert.equal(statSync(paths.env).ino, before);
});

test('only what a change concerns is written, and nothing is left beside it', t => {
  const paths = state(t);
  renderState(planIn(ONE), paths);
  assert.deepEqual(renderState(planIn(replaced(ONE, 'name: home', 'name: away')), paths), [paths.env]);
  assert.match(readFileSync(paths.env, 'utf8'), /KFS_CLUSTER='away'/);
  assert.deepEqual(readdirSync(paths.root).sort(), ['cluster.env', 'ssh', 'work']);
});

test('a file that others can read is closed again', t => {
  const paths = state(t);
  renderState(planIn(ONE), paths);
  chmodSync(paths.sshConfig, 0o644);
  assert.deepEqual(renderState(planIn(ONE), paths), [paths.sshConfig]);
  assert.equal(modeOf(paths.sshConfig), '600');
});

test('a state directory that cannot be made is a clear error', t => {
  const paths = state(t);
  mkdirSync(dirname(paths.root), { recursive: true });
  writeFileSync(paths.root, 'a file in the way');
  assert.throws(() => renderState(planIn(ONE), paths), { code: 'state-broken' });
});
