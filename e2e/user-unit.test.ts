import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { it } from 'node:test';
import { CHECKOUT } from '../runner/state.ts';
import { namespacesDenied, unshareProgram } from '../software/builder/namespaces.ts';

const OWN_MOUNTS = ['--user', '--map-root-user', '--mount'];

it("a lingering user's unit gets the names of all variables, and no value", {
  skip: namespacesDenied(OWN_MOUNTS)?.why,
}, () => {
  const script = `mount -t tmpfs none /var/lib && install -D /dev/null "/var/lib/systemd/linger/$(id -un)" && . "$0"
    systemd-run() { printf '%s\\n' "$@"; }
    units=user launch_unit kfs-1`;
  const start = join(CHECKOUT, 'runner/machine/supervisor/start.sh');
  const env = { PATH: process.env.PATH, https_proxy: 'http://me:hunter2@proxy', SSL_CERT_FILE: '/ca' };
  const { stdout } = spawnSync(unshareProgram(), [...OWN_MOUNTS, 'bash', '-c', script, start], {
    env,
    encoding: 'utf8',
  });
  for (const name of Object.keys(env)) assert.ok(stdout.split('\n').includes(`--setenv=${name}`), name);
  assert.doesNotMatch(stdout, /hunter2/);
});
