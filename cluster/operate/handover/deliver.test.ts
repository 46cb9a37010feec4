/** Real archives, into a folder of this host. */

import assert from 'node:assert/strict';
import { linkSync, mkdirSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { standIns } from '../../../base/testing/environment.ts';
import { tempFolder } from '../../../base/testing/temp-folder.ts';
import { statePaths } from '../../../runner/state.ts';
import { formatSums } from '../../../software/sums.ts';
import { INDEX, softwareBundle } from './bundles.ts';
import { deliver, hasArrived } from './deliver.ts';
import { Remote } from './remote.ts';

class Here extends Remote {
  /** A script that runs before each of the others. */
  first = '';

  override argv(script: string): string[] {
    return ['bash', '-c', `sudo() { "$@"; }\nsync() { :; }\n${this.first}\n${script}`];
  }
}

/** The mirror's list names a file that is larger than any pipe, and one that isn't there yet. */
async function mirrorAndCluster(t: TestContext) {
  const root = tempFolder(t);
  const [mirror, shared] = [join(root, 'mirror'), join(root, 'shared')];
  mkdirSync(mirror);
  writeFileSync(join(mirror, 'large'), Buffer.alloc(2 ** 24));
  writeFileSync(join(mirror, INDEX), formatSums({ large: 'a'.repeat(64), small: 'b'.repeat(64) }));
  const bundle = await softwareBundle(mirror, {});
  return { root, mirror, shared, bundle, machine: new Here('n1', statePaths(root)) };
}

test("software that couldn't be read doesn't count as sent, and the cluster's list doesn't name it", async t => {
  const { mirror, shared, bundle, machine } = await mirrorAndCluster(t);
  await assert.rejects(deliver(machine, bundle, shared), /tar failed with status 2/);
  assert.deepEqual(readdirSync(join(shared, 'mirror')), ['large']);
  assert.equal(await hasArrived(machine, bundle, shared), false);

  writeFileSync(join(mirror, 'small'), '');
  await deliver(machine, bundle, shared);
  assert.deepEqual(readdirSync(join(shared, 'mirror')).sort(), [INDEX, 'large', 'small']);
  assert.equal(await hasArrived(machine, bundle, shared), true);
});

test('a lab may save its state while the software is being sent', async t => {
  const { root, mirror, shared, bundle, machine } = await mirrorAndCluster(t);
  writeFileSync(join(mirror, 'small'), '');
  machine.first = 'sleep 0.5';
  let saves = 0;
  const saving = setInterval(() => linkSync(join(mirror, 'large'), join(root, `save-${saves++}`)), 20);
  try {
    await deliver(machine, bundle, shared);
  } finally {
    clearInterval(saving);
  }
  assert.equal(statSync(join(shared, 'mirror', 'large')).size, 2 ** 24);
  assert.equal(await hasArrived(machine, bundle, shared), true);
});

test("a tar that is killed between two files doesn't count as one that saw a link", async t => {
  const { shared, bundle, machine } = await mirrorAndCluster(t);
  // Only the tar that creates the archive. To the other end, what it has written is complete.
  const script = `test "$1" = --create || exec tar "$@"\ntar --create --file=- --files-from=/dev/null\nkill -KILL $$`;
  standIns(t)('tar', `PATH=\${PATH#*:}\n${script}`);
  await assert.rejects(deliver(machine, bundle, shared), /tar failed/);
  assert.equal(await hasArrived(machine, bundle, shared), false);
});
