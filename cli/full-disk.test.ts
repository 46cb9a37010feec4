import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { ownBook } from '../cluster/testing/kfs.ts';
import { fence } from '../runner/book/testing/books.ts';
import { namespacesDenied, unshareProgram } from '../software/builder/namespaces.ts';

const OWN_MOUNTS = ['--user', '--map-root-user', '--mount'];
const skip = namespacesDenied(OWN_MOUNTS)?.why;

/** What the script prints, with the state directory on a file system of 2 MiB, `$disk`. */
function onSmallDisk(t: TestContext, script: string): string {
  const { book } = ownBook(t, fence('show="count" on="workstation"', 'seq 1000000'), { 'disk/.keep': '' });
  const prepare = `exec 2>&1; node=$0 main=$1 book=$2 disk=$2/disk; mount -t tmpfs -o size=2m none "$disk" || exit
    kfs() { "$node" "$main" --state "$disk" --book "$book" "$@"; }`;
  const args = [`${prepare}\n${script}`, process.execPath, join(import.meta.dirname, 'main.ts'), book];
  return spawnSync(unshareProgram(), [...OWN_MOUNTS, 'bash', '-c', ...args], { encoding: 'utf8' }).stdout;
}

test('a step whose output fills the disk fails for that reason', { skip }, t => {
  const said = onSmallDisk(
    t,
    `kfs run count >/dev/null 2>&1
    for _ in {1..300}; do compgen -G "$disk/jobs/jobs/*/status" >/dev/null && break; sleep 0.1; done
    mount -o remount,size=64m "$disk"; kfs run count`,
  );
  assert.match(said, /had no space left for the step's output/);
});

test('a read-only directory is called that, and not missing', { skip }, t => {
  assert.match(onSmallDisk(t, 'mount -o remount,ro "$disk"; kfs export'), /read-only file system/);
});
