import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { it } from 'node:test';
import { namespacesDenied, unshareProgram } from '../../software/builder/namespaces.ts';
import { supervisor } from './supervisor.ts';

const paths = supervisor().files.map(({ name }) => join(import.meta.dirname, 'supervisor', name));
const noShellcheck = spawnSync('shellcheck', ['--version']).error
  ? 'shellcheck is missing: sudo apt-get install shellcheck'
  : false;

it('every file of the supervisor is shell that parses', () => {
  for (const path of paths)
    assert.equal(spawnSync('bash', ['-n', path], { encoding: 'utf8' }).stderr, '', path);
});

it('shellcheck has nothing to warn about, but for names that the files share', { skip: noShellcheck }, () => {
  const argv = ['--shell=bash', '--severity=warning', '--exclude=SC2154,SC2034', ...paths];
  assert.equal(spawnSync('shellcheck', argv, { encoding: 'utf8' }).stdout, '');
});

it('the supervisor uses no program beyond a stock Debian', () => {
  const text = paths.map(path => readFileSync(path, 'utf8').replace(/^\s*#.*$/gm, '')).join('\n');
  for (const absent of ['python', 'perl', 'node', 'socat', 'expect', 'pgrep', 'pkill', 'fuser', 'curl']) {
    assert.doesNotMatch(text, new RegExp(`\\b${absent}\\b`), absent);
  }
});

const OWN_MOUNTS = ['--user', '--map-root-user', '--mount'];

it("a lingering user's unit gets the names of all variables, and no value", {
  skip: namespacesDenied(OWN_MOUNTS)?.why,
}, () => {
  const script = `mount -t tmpfs none /var/lib && install -D /dev/null "/var/lib/systemd/linger/$(id -un)" && . "$0"
    systemd-run() { printf '%s\\n' "$@"; }
    units=user launch_unit kfs-1`;
  const start = join(import.meta.dirname, 'supervisor', 'start.sh');
  const env = { PATH: process.env.PATH, https_proxy: 'http://me:hunter2@proxy', SSL_CERT_FILE: '/ca' };
  const { stdout } = spawnSync(unshareProgram(), [...OWN_MOUNTS, 'bash', '-c', script, start], {
    env,
    encoding: 'utf8',
  });
  for (const name of Object.keys(env)) assert.ok(stdout.split('\n').includes(`--setenv=${name}`), name);
  assert.doesNotMatch(stdout, /hunter2/);
});
