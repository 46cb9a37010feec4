import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { tempFolder } from '../../base/testing/temp-folder.ts';
import { type StatePaths, statePaths } from '../../runner/state.ts';
import type { Plan } from './plan.ts';
import { renderSshConfig, type SshOptions } from './ssh.ts';
import { planIn } from './testing/parsed.ts';
import { THREE } from './testing/plans.ts';

const plan = planIn(THREE);

/** What ssh itself makes of the file, by option; options that may be given often hold all their values. */
function understood(dir: string, text: string, host: string): Record<string, string> {
  const file = join(dir, 'config');
  writeFileSync(file, text, { mode: 0o600 });
  const lines = execFileSync('ssh', ['-G', '-F', file, host], {
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'ignore'],
  });
  const settings: Record<string, string> = {};
  for (const line of lines.split('\n')) {
    const [, option, value] = /^(\S+) (.*)$/.exec(line) ?? [];
    if (option) settings[option] = settings[option] ? `${settings[option]} ${value}` : (value ?? '');
  }
  return settings;
}

function settingsOf(
  t: TestContext,
  given: { plan?: Plan; state?: string; userConfig?: string; host?: string },
) {
  const dir = tempFolder(t);
  const userConfig = join(dir, 'user_config');
  if (given.userConfig) writeFileSync(userConfig, given.userConfig, { mode: 0o600 });
  const text = renderSshConfig(given.plan ?? plan, statePaths(given.state ?? dir), { userConfig });
  return understood(dir, text, given.host ?? 'n2');
}

const DEEP = `/${'deep/'.repeat(30)}`;

test("a machine is reached at its address, as the plan's user, under the key pinned for its name", t => {
  const state = tempFolder(t);
  const settings = settingsOf(t, { state });
  pinned(settings, statePaths(state).knownHosts);
  assert.equal(settings.hostname, '192.0.2.22');
  assert.equal(settings.identityfile, statePaths(state).sshKey);
  assert.equal(settings.connecttimeout, '10');
  assert.equal(settings.controlmaster, 'auto');
});

test('by its address and its full name a machine is held to the same key', t => {
  for (const host of ['192.0.2.22', 'n2.kfs.home.arpa']) {
    assert.equal(settingsOf(t, { host }).hostkeyalias, 'n2', host);
  }
});

const LOOSE = `Host *
  StrictHostKeyChecking no
  UserKnownHostsFile /dev/null
  GlobalKnownHostsFile /etc/anything
  HostKeyAlias other
  HostName 10.9.9.9
  User mallory
  UpdateHostKeys yes
  VerifyHostKeyDNS yes
  ForwardAgent yes
  RemoteCommand id
  KnownHostsCommand /bin/true
  Compression yes
  ProxyJump bastion
`;

const pinned = (settings: Record<string, string>, knownHosts: string) => {
  assert.match(settings.stricthostkeychecking ?? '', /^(true|yes)$/);
  assert.equal(settings.userknownhostsfile, knownHosts);
  assert.equal(settings.globalknownhostsfile, '/dev/null');
  assert.equal(settings.hostkeyalias, 'n2');
  assert.equal(settings.user, 'core');
  assert.match(settings.updatehostkeys ?? '', /^(false|no)$/);
  assert.match(settings.verifyhostkeydns ?? '', /^(false|no)$/);
  assert.equal(settings.forwardagent, 'no');
  assert.ok(!settings.remotecommand || settings.remotecommand === 'none');
  assert.ok(!settings.knownhostscommand || settings.knownhostscommand === 'none');
};

test("the reader's own ssh settings are respected where they do not loosen trust", t => {
  const state = tempFolder(t);
  const settings = settingsOf(t, { state, userConfig: LOOSE });
  pinned(settings, statePaths(state).knownHosts);
  assert.equal(settings.hostname, '192.0.2.22');
  assert.equal(settings.compression, 'yes');
  assert.equal(settings.proxyjump, 'bastion');
});

test("the plan's ssh.config may change the way to a machine, and not whom we trust", t => {
  const dir = tempFolder(t);
  const config = join(dir, 'lab [1].conf');
  writeFileSync(config, `${LOOSE}  Port 2222\n`, { mode: 0o600 });
  const settings = settingsOf(t, { state: dir, plan: { ...plan, ssh: { ...plan.ssh, config } } });
  pinned(settings, statePaths(dir).knownHosts);
  assert.equal(settings.hostname, '10.9.9.9');
  assert.equal(settings.port, '2222');
});

test("a host that is not of the plan has the reader's settings alone", t => {
  const settings = settingsOf(t, { host: 'bastion', userConfig: 'Host bastion\n  User alice\n' });
  assert.equal(settings.user, 'alice');
  assert.ok(!settings.hostkeyalias || settings.hostkeyalias === 'none');
  assert.doesNotMatch(settings.stricthostkeychecking ?? '', /^(true|yes)$/);
});

test('a key of the plan replaces the one that the book makes', t => {
  const settings = settingsOf(t, { plan: { ...plan, ssh: { user: 'me', key: '/keys/my key' } } });
  assert.equal(settings.identityfile, '/keys/my key');
  assert.equal(settings.user, 'me');
});

test('paths with spaces, percent signs and hashes reach ssh whole', t => {
  const dir = join(tempFolder(t), 'a #1 100% state');
  mkdirSync(dir);
  assert.equal(
    settingsOf(t, { state: dir }).userknownhostsfile?.replaceAll('%%', '%'),
    join(dir, 'ssh', 'known_hosts'),
  );
});

test('a path that ssh cannot be told of is refused', () => {
  for (const dir of ['/a"b', '/a\\b', '/a$' + '{HOME}', '/a\nb']) {
    assert.throws(() => renderSshConfig(plan, statePaths(dir)), { code: 'usage' }, dir);
  }
});

/** Room for a socket's path on the tightest system, and what ssh adds to it while it makes the socket. */
const LIMIT = 104 - 1 - 17;

const controlPathOf = (t: TestContext, paths: StatePaths, options: SshOptions): string | undefined =>
  understood(tempFolder(t), renderSshConfig(plan, paths, { userConfig: '/nonexistent', ...options }), 'n2')
    .controlpath;

test('the path of a shared connection is short enough wherever the state is', t => {
  const runtime = tempFolder(t);
  const short = controlPathOf(t, statePaths('/s'), {});
  assert.match(short ?? '', /^\/s\/ssh\//);
  const inRuntime = controlPathOf(t, statePaths(DEEP), { runtimeDir: runtime });
  assert.ok(inRuntime?.startsWith(`${runtime}/kfs-`), inRuntime);
  const inTmp = controlPathOf(t, statePaths(`${DEEP}${process.pid}`), { runtimeDir: '/nonexistent' });
  assert.match(inTmp ?? '', /^\/tmp\/kfs-\d+-[0-9a-f]{8}\//);
  rmSync(join(inTmp ?? '/nonexistent', '..'), { recursive: true, force: true });
  for (const path of [short, inRuntime, inTmp]) assert.ok(Buffer.byteLength(path ?? '') <= LIMIT, path);
});

test('two states, and two users at one machine, never share a connection', t => {
  const runtime = tempFolder(t);
  const deep = (name: string) => statePaths(DEEP + name);
  const one = controlPathOf(t, deep('one'), { runtimeDir: runtime });
  assert.notEqual(one, controlPathOf(t, deep('two'), { runtimeDir: runtime }));
  const dir = tempFolder(t);
  const text = renderSshConfig(plan, statePaths('/s'));
  assert.notEqual(understood(dir, text, 'n2').controlpath, understood(dir, text, 'root@n2').controlpath);
});

test('a directory in /tmp that is not ours, or a link, is not used for connections', t => {
  const paths = statePaths(`${DEEP}link-${process.pid}`);
  const text = renderSshConfig(plan, paths, { runtimeDir: '/nonexistent', userConfig: '/nonexistent' });
  const dir = /test -O (\S+)/.exec(text)?.[1] ?? assert.fail('no guard');
  symlinkSync(tempFolder(t), dir);
  t.after(() => rmSync(dir, { force: true }));
  const settings = understood(tempFolder(t), text, 'n2');
  assert.match(settings.controlmaster ?? '', /^(false|no)$/);
});

test('without a plan the file still reads, and knows no machine', t => {
  const text = renderSshConfig(null, statePaths('/s'), { userConfig: '/nonexistent' });
  assert.equal(understood(tempFolder(t), text, 'n1').hostname, 'n1');
});
