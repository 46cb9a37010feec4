import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { test } from 'node:test';
import { tempFolder } from '../../../base/testing/temp-folder.ts';
import { proposePlan } from '../../../lab/spec.ts';
import { statePaths } from '../../../runner/state.ts';
import { newTarget, noteTarget, useTarget } from './new-keys.ts';

const paths = statePaths(tempFolder());

function following(target: string, named?: string): string {
  writeFileSync(paths.plan, `${proposePlan(1, 'uml', 'nowhere')}backup: { target: '${target}' }\n`);
  return newTarget(paths, named, new Date('2027-02-03'));
}

test('the new repository is beside the old one, and never the same', () => {
  assert.equal(following('rest:http://nas:8000/home/'), 'rest:http://nas:8000/home-2027-02-03');
  assert.equal(following('rest:http://nas:8000/'), 'rest:http://nas:8000/2027-02-03');
  assert.equal(following('sftp:me@nas:/a', ' sftp:me@nas:/b '), 'sftp:me@nas:/b');
  assert.throws(() => following('sftp:me@nas:/a', 'sftp:me@nas:/a/'), /need a new repository/);
  assert.throws(() => following('disk:n1:/dev/disk/by-label/a'), /need a new repository/);
  assert.throws(() => following('sftp:me@nas:/a', 'nas'), /isn't a target/);
});

test('a command that is repeated on another day keeps its target', () => {
  const target = following('sftp:me@nas:/a');
  mkdirSync(paths.restoring);
  noteTarget(paths, target);
  useTarget(paths, target);
  assert.deepEqual([newTarget(paths, undefined), newTarget(paths, target)], [target, target]);
});
