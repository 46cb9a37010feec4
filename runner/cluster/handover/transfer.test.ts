/** What comes back from the cluster, and what was here all the time. */
import assert from 'node:assert/strict';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { statePaths } from '../../state.ts';
import { copyIfChanged, putBack } from './transfer.ts';

/** Two state directories: the one here, and what the cluster has. */
function states(t: TestContext, here: Record<string, string>, there: Record<string, string>) {
  const folder = mkdtempSync(join(tmpdir(), 'kfs-back-'));
  t.after(() => rmSync(folder, { recursive: true, force: true }));
  const write = (name: string, files: Record<string, string>) => {
    for (const [file, text] of Object.entries(files)) {
      mkdirSync(dirname(join(folder, name, file)), { recursive: true });
      writeFileSync(join(folder, name, file), text);
    }
    return join(folder, name);
  };
  return { paths: statePaths(write('here', here)), draft: write('there', there) };
}

test("a machine that was installed while the workstation was off isn't armed any more", t => {
  const { paths, draft } = states(
    t,
    { 'pki/root/ca.key': 'secret', 'os/install/armed/n4.json': '{}' },
    { 'pki/root/ca.crt': 'certificate', 'os/install/handed/n4.json': '{}' },
  );
  putBack(draft, paths);
  const has = (name: string) => existsSync(join(paths.root, name));
  assert.deepEqual(
    ['armed', 'handed'].map(list => has(`os/install/${list}/n4.json`)),
    [false, true],
  );
  assert.ok(has('pki/root/ca.key') && has('pki/root/ca.crt'), 'what never left stays');
});

test('a plan that was changed here meanwhile stays beside the one that comes back', t => {
  const { paths } = states(t, { 'cluster.yaml': 'mine' }, {});
  const since = new Date();
  utimesSync(paths.plan, since, new Date(since.getTime() - 1000));
  assert.equal(copyIfChanged(paths.plan, since.toISOString()), undefined);
  utimesSync(paths.plan, since, new Date(since.getTime() + 1000));
  assert.equal(readFileSync(copyIfChanged(paths.plan, since.toISOString())!, 'utf8'), 'mine');
});
