import assert from 'node:assert/strict';
import { globSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { replaceFile } from '../../base/replace-file.ts';
import { tempFolder } from '../../base/testing/temp-folder.ts';
import { checkPlan, readPlan } from '../../lab/spec.ts';
import { statePaths } from '../../runner/state.ts';
import { forgetCluster } from '../operate/restore/rehearsal.ts';
import { loadPlan } from '../plan/load.ts';
import { ofLab } from '../plan/plan.ts';
import { isolate } from './rehearsal.ts';

const machine = (n: number) =>
  `  - { name: m${n}, mac: '52:54:00:00:00:0${n}', address: 10.9.0.1${n}, roles: [etcd, control, storage, node],
      disk: /dev/disk/by-id/nvme-${n}, data: [/dev/sda, /dev/sdb] }\n`;

const REAL = `name: home
network: { subnet: 10.9.0.0/24, router: 10.9.0.1, workstation: 10.9.0.2, time: [time.example.org], dns: [10.9.0.3] }
api: { address: 10.9.0.10 }
ssh: { key: my-key, config: my-jump-host }
backup: { target: 'sftp:me@nas.example.org:/backups' }
alerts: { server: 'https://ntfy.example.org/home' }
applications: { door: 10.9.0.200, addresses: 10.9.0.201-10.9.0.219, public: { domain: my-domain.net, provider: desec } }
machines:
${[1, 2, 3].map(machine).join('')}`;

const KEPT = ['pki/kubernetes/ca.key', 'pki/restic/passphrase'];
const SECRETS = [
  ...['ssh/id_ed25519', 'ssh/known_hosts', 'pki/machines/m1/ssh/ssh_host_ed25519_key', 'pki/alerts/login'],
  ...['pki/restic/login', 'pki/restic/id_ed25519', 'pki/acme/credentials'],
];

for (const allMachines of [false, true]) {
  test(`a rehearsal on ${allMachines ? 'all machines' : 'one machine'} has no way and no key to the real cluster`, async t => {
    const paths = statePaths(tempFolder(t));
    writeFileSync(paths.plan, REAL);
    for (const name of [...KEPT, ...SECRETS]) replaceFile(join(paths.root, name), '');
    isolate(paths, allMachines);

    const plan = loadPlan(paths.plan);
    assert.ok(ofLab(plan));
    checkPlan(await readPlan(paths.plan), 'uml');
    assert.deepEqual(
      plan.machines.map(({ address }) => address),
      allMachines ? ['10.9.0.11', '10.9.0.12', '10.9.0.13'] : ['10.9.0.11'],
    );
    assert.doesNotMatch(readFileSync(paths.plan, 'utf8'), /example\.org|my-|10\.9\.0\.3/);
    assert.deepEqual(globSync([...KEPT, ...SECRETS], { cwd: paths.root }).sort(), KEPT);
  });
}

test("a rehearsal's steps don't find the real cluster's programs", () => {
  const env = { PATH: '/book:/state/bin/:/usr/bin:/state/bin' };
  forgetCluster(env, statePaths('/state'));
  assert.equal(env.PATH, '/book:/usr/bin');
});
