import assert from 'node:assert/strict';
import { test } from 'node:test';
import { readSource } from '../../base/yaml-source.ts';
import type { Draft } from '../plan/rule.ts';
import { senseFindings } from '../plan/sense.ts';
import { gitops, knownHost } from './gitops.ts';

const KEY = 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8g';
const GOOD = { repository: 'ssh://git@nas.example.org/srv/apps.git', hostKey: KEY, namespaces: ['feeds'] };

const problemOf = (change: object): string => gitops.safeParse({ ...GOOD, ...change }).error?.message ?? '';
const lineOf = (change: object): string => knownHost({ gitops: gitops.parse({ ...GOOD, ...change }) });
const findings = (draft: Draft): string => JSON.stringify(senseFindings(draft));

test('the line for known_hosts names a port only where ssh does', () => {
  assert.equal(lineOf({}), `nas.example.org ${KEY}`);
  assert.equal(lineOf({ repository: 'ssh://git@nas:22/~me/apps' }), `nas ${KEY}`);
  assert.equal(lineOf({ repository: 'ssh://git@10.0.0.5:2222/apps.git' }), `[10.0.0.5]:2222 ${KEY}`);
});

test('a host key may be pasted from ssh-keyscan, or from its file', () => {
  for (const hostKey of [`[nas]:2222 ${KEY}`, `ssh-box ${KEY}`, `${KEY} root@nas\n`])
    assert.equal(lineOf({ hostKey }), `nas.example.org ${KEY}`);
});

test('a fingerprint is refused, and so is a key that is cut off anywhere or has another type', () => {
  assert.match(problemOf({ hostKey: 'SHA256:+DiY3wvvV6TuJJhbpZisF' }), /fingerprint/);
  for (let length = 0; length < KEY.length; length++)
    assert.match(problemOf({ hostKey: KEY.slice(0, length) }), /isn't a whole public ssh key/);
  assert.match(problemOf({ hostKey: KEY.replace('ed25519', 'rsa') }), /isn't a whole/);
});

test('the URL that a forge shows is refused with the one that Flux reads, and no password is repeated', () => {
  assert.match(
    problemOf({ repository: 'git@forge.test:me/apps.git' }),
    /`ssh:\/\/git@forge.test\/me\/apps.git`/,
  );
  for (const scheme of ['https', 'ssh']) {
    const problem = problemOf({ repository: `${scheme}://me:hunter2@forge.test/apps.git` });
    assert.match(problem, /ssh:\/\//);
    assert.doesNotMatch(problem, /hunter2/);
  }
});

test('a path that starts in the home directory is never turned into one from the root without a word', () => {
  assert.match(problemOf({ repository: 'me@nas:apps.git' }), /for a forge.*home directory/);
  assert.match(problemOf({ repository: 'me@nas:/srv/apps.git' }), /write `ssh:\/\/me@nas\/srv\/apps.git`"/);
  assert.doesNotMatch(problemOf({ repository: 'me@nas:~/apps.git' }), /apps.git/);
  assert.equal(problemOf({ repository: 'ssh://me@nas/home/me/.local/git/apps.git' }), '');
});

test('a pasted line that YAML misreads needs quotes, and the advice for a host key names the port', () => {
  const adviceFor = (value: string) => readSource(`gitops:\n  hostKey: ${value}\n`, 'plan').issues[0]!.next;
  for (const value of [`[nas]:2222 ${KEY}`, `@cert-authority nas ${KEY}`])
    assert.match(adviceFor(value), /in quotes/);
  assert.doesNotMatch(adviceFor('[one, two'), /in quotes/);
  assert.match(problemOf({ hostKey: 'ssh-ed25519 AAAA' }), /-p PORT/);
});

test('no character that the shell or YAML interprets gets into a step', () => {
  for (const character of ' \n"\'`$\\;&|#{}*') {
    assert.notEqual(problemOf({ repository: `${GOOD.repository}${character}x` }), '');
    assert.notEqual(problemOf({ branch: `main${character}x` }), '');
  }
});

test("Flux gets none of the book's namespaces", () => {
  const applications = { sites: [{ name: 'feeds', namespace: 'feeds' }] };
  assert.equal(findings({ gitops: GOOD, applications }), '[]');
  for (const name of ['kube-system', 'front-door', 'flux-system', 'news', 'metrics', 'kfs-people'])
    assert.match(findings({ gitops: { namespaces: ['feeds', name] }, applications }), /Flux may not/);
  assert.match(findings({ gitops: GOOD }), /add `applications`/);
});
