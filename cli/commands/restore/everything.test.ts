/** The command with the real book. Nothing runs, so no machine is contacted. */
import assert from 'node:assert/strict';
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { execa } from 'execa';
import { ProcedureProgress } from '../../../cluster/operate/procedure/progress.ts';
import { FILL } from '../../../cluster/operate/restore/rebuild.ts';
import { FILLED, VERIFIED } from '../../../cluster/operate/restore/workstation.ts';
import { CHECKOUT, statePaths } from '../../../runner/state.ts';
import { testFolder } from '../../../software/testing/folder.ts';

const PLAN = `name: home
network: { subnet: 10.0.0.0/24, router: 10.0.0.1, workstation: 10.0.0.2 }
api: { address: 10.0.0.10 }
ssh: { config: nowhere.conf }
backup: { target: "rest:http://10.0.0.2/home" }
machines:
  - { name: n1, mac: "52:54:00:00:00:01", address: 10.0.0.11, roles: [etcd, control, storage, node], disk: /dev/sda, data: [/dev/sdb] }
`;

test('a restore lists its stages, and erases no machine that is not named', async t => {
  const paths = statePaths(testFolder(t));
  writeFileSync(paths.plan, PLAN);
  writeFileSync(join(paths.root, 'nowhere.conf'), 'Host *\n  ProxyCommand false\n');
  new ProcedureProgress(paths, FILL).begin('1a2b3c4d').add(FILLED);
  const restore = (...words: string[]) =>
    execa(join(CHECKOUT, 'kfs'), ['--state', paths.root, 'restore', 'everything', ...words], {
      reject: false,
    });

  assert.match((await restore('--new-keys', '--dry-run')).stderr, /wasn't verified/);
  new ProcedureProgress(paths, FILL).add(VERIFIED);
  const { stdout } = await restore('--new-keys', '--dry-run');
  assert.deepEqual(stdout.match(/^[A-Z].*:$/gm), [
    'Make sure that the old cluster is gone:',
    'Build an empty cluster:',
    'Restore the volumes and etcd:',
    'Create a new repository:',
    'Enable backups and alerts:',
    'Install the rest, such as the ingress controller:',
  ]);
  assert.match((await restore()).stderr, /--destroy n1/);
  assert.ok(!existsSync(paths.restoring));
});
