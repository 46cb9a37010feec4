import assert from 'node:assert/strict';
import { once } from 'node:events';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { replaceFile } from '../../../base/replace-file.ts';
import { assertNone } from '../../../base/testing/assert-none.ts';
import { assertFails, kfsIn } from '../../../cluster/testing/kfs.ts';
import { statePaths } from '../../../runner/state.ts';
import { loadComponents } from '../../../software/component.ts';
import { mirrorPath } from '../../../software/pinned.ts';
import { testFolder } from '../../../software/testing/folder.ts';

/** With a state directory and a cache of its own. */
function workstation(t: TestContext) {
  const { root, mirror } = statePaths(join(testFolder(t), 'state'));
  return { kfs: kfsIn(root), list: join(mirror, 'SHA256SUMS') };
}

test('status lists every component, with nothing built in an empty cache', t => {
  const rows: { name: string; built: boolean }[] = JSON.parse(
    workstation(t).kfs.ok('software', 'status', '--json'),
  );
  assertNone(rows, ({ built }) => built);
  assert.ok(rows.some(({ name }) => name === 'etcd'));
});

test('a component that does not exist is refused with the names of those that do', t => {
  const { kfs } = workstation(t);
  assertFails(
    kfs('software', 'build', 'etdc'),
    2,
    /there is no component etdc\n.*→ .*\betcd, .*\bkubernetes\b/,
  );
});

test('verifying a mirror that is not there, or is not right, fails and says what to do', t => {
  const { kfs, list } = workstation(t);
  assertFails(kfs('mirror', 'verify'), 3, /there is no mirror in .*\n.*→ kfs software build/);
  const etcd = mirrorPath(loadComponents().find(({ name }) => name === 'etcd')!, 'etcd');
  replaceFile(list, `${'0'.repeat(64)}  ${etcd}\n`);
  const wrong = kfs('mirror', 'verify');
  assert.equal(wrong.stdout, `${etcd} is missing\n`);
  assertFails(
    wrong,
    3,
    /one file in the mirror is missing or has changed\n.*→ repair the mirror: kfs software build/,
  );
});

test('mirror serve says where it is, serves, and ends with Ctrl-C', async t => {
  const { kfs, list } = workstation(t);
  replaceFile(list, 'sums\n');
  const child = kfs.start('mirror', 'serve', '--port', '0');
  t.after(() => child.kill('SIGKILL'));
  const [line] = (await once(child.stdout, 'data')) as [Buffer];
  const [, url = ''] = line.toString().match(/^the mirror is at (http:\S+)\n$/) ?? [];
  assert.equal(await (await fetch(`${url}/SHA256SUMS`)).text(), 'sums\n');
  child.kill('SIGINT');
  assert.equal((await child).exitCode, 0);
});
