/** Messages as machines word them, against the rows of the real book. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { compileBook } from '../../runner/book/compile.ts';
import { matchTroubles, plainText } from '../../runner/book/match-troubles.ts';
import { recordSchema } from '../../runner/publish/record-file.ts';
import { troublesOfRun } from '../../runner/run/troubles.ts';
import { CHECKOUT } from '../../runner/state.ts';
import { troublesIn } from './troubles.ts';

const manifest = await compileBook(CHECKOUT);
const { rows, alerts } = troublesIn(manifest);
const curesFor = (message: string) =>
  matchTroubles([...rows, ...alerts], message).map(({ todo }) => plainText(todo));

const MESSAGES: [string, RegExp][] = [
  ['BAD ceph HEALTH_WARN 1/3 mons down, quorum n2,n3; 1 osds down', /Switch the machine on/],
  ["BAD machine-n3 doesn't answer", /Check its power/],
  ['home/attic: BAD machine-living-room doesn’t answer', /Check its power/],
  ['BAD backup the last attempt failed: the target is full (n2)', /Make room on the target/],
  ['BAD pods in a crash loop: book/web-cd4557cb-9m5kw', /kubectl logs --previous/],
  ['BAD pods not ready for 15 minutes: home/photos-0', /under Events/],
  ['BAD  snapshots    no snapshot of the last seven hours', /start etcd-snapshot/],
  ['the clock is not known to be right', /chronyc burst/],
  ['[invalid bearer token, service account token is not valid yet]', /restart kubelet/],
  ['failed to list *v1.PersistentVolumeClaim: Unauthorized', /restart kubelet/],
  ['x509: certificate has expired or is not yet valid', /kfs renew/],
  ['etcdserver: mvcc: database space\n  exceeded', /compact|defrag/i],
  ['BAD smart disks that expect to fail: /dev/sdb:sat; disks that report good health: 1', /smartctl/],
  ['etcd already has a cluster on kitchen, so hall must not bootstrap a second one', /./],
  ['line 3: test "$(systemctl is-system-running --wait)" = running', /systemctl status --failed/],
];

for (const [message, cure] of MESSAGES)
  test(`the first row for “${message}” has its cure`, () => assert.match(curesFor(message)[0] ?? '', cure));

const MISMATCH = 'FAILED\nsha256sum: WARNING: 1 computed checksum did NOT match';
const SICK = 'root-b is sick, so root stays';

/** The telling word of these is too short to match alone. */
const FAILED_STEPS: [string, string, RegExp][] = [
  ['software-build', `etcd/3.7.4/amd64/etcd: ${MISMATCH}`, /kfs mirror verify/],
  ['etcd-programs', `etcd/3.7.4/amd64/etcd: ${MISMATCH}`, /Install the binaries again/],
  ['base-registry-fill', `./0a/0a1b/data: ${MISMATCH}`, /Replace only that file/],
  ['os-install', "the lab couldn't do this: the installer on attic didn't finish", /kfs lab screen/],
  ['etcd-join', 'line 11: test -n "$member"', /Switch on the machines/],
  ['upgrade-well', "BAD  units  failed: sick.service\nline 1: sed '/^ok/d' (in a pipe: 1 0)", /kfs health/],
  ['upgrade-os-try', `BAD  units  failed: kubelet.service\n${SICK}`, /mount the spare root/],
  ['upgrade-os-try', `HEALTH_WARN Slow OSD heartbeats on back\n${SICK}`, /Wait for HEALTH_OK/],
];

for (const [step, output, cure] of FAILED_STEPS)
  test(`the first advice after a failed ${step} has “${cure.source}”`, () =>
    assert.match(plainText(troublesOfRun(manifest, step, [output])[0]?.todo ?? []), cure));

test('a message that a step has looked for in vain finds no row', () => {
  for (const { id, text } of manifest.steps)
    for (const [grep] of text.matchAll(/\bgrep [^|\n]*/g))
      assert.deepEqual(
        troublesOfRun(manifest, id, [`line 2: ${grep}`, `status 1 (line 2: ${grep})`]),
        [],
        id,
      );
  const [row] = troublesOfRun(manifest, 'acme-issue', ['line 1: grep OK\ncertificate has expired']);
  assert.match(plainText(row!.means), /the clock/);
});

test('ordinary words and short quotations find no row', () => {
  for (const words of ['add a machine', 'what is a pod', 'false', 'kubectl exec', 'port 503', 'Pending'])
    assert.deepEqual(curesFor(words), [], words);
});

test('the messages that the drills have recorded find their rows', () => {
  const { steps } = recordSchema.parse(
    JSON.parse(readFileSync(join(CHECKOUT, 'content/record.json'), 'utf8')),
  );
  assert.match(curesFor(steps['backup-wrong-passphrase']!.output!)[0]!, /kfs check backup-access/);
  assert.match(curesFor(steps['backup-no-target']!.output!).join(), /Make room on the target/);
});

test('every test that the book installs has its meaning and its first command', () => {
  const tests = manifest.steps.flatMap(({ text }) =>
    [...text.matchAll(/\/etc\/kfs\/(?:status|cluster)\.d\/(\w+)\.sh <</g)].map(([, name]) => `alert-${name}`),
  );
  assert.deepEqual(new Set(alerts.map(({ id }) => id)), new Set([...tests, 'alert-machine']));
});

test('no two rows share an anchor, and no link stays within its page', () => {
  assert.equal(new Set(rows.map(({ id }) => id)).size, rows.length);
  const links = rows.flatMap(({ seen, means, todo }) => [...seen, ...means, ...todo]);
  assert.deepEqual(
    links.filter(({ href }) => href?.startsWith('#')),
    [],
  );
});

test("words that any program prints find only the rows of the failed step's page", () => {
  const pagesFor = (step: string, output: string) =>
    troublesOfRun(manifest, step, [output]).map(({ page }) => page);
  for (const output of ['error: timed out', 'curl: (28) Connection timed out', 'Error: unknown flag: --wiat'])
    for (const page of pagesFor('apps-door', output))
      assert.doesNotMatch(page, /ceph|dhcp|etcd|control-plane/, output);
  assert.ok(pagesFor('ceph-conf', 'timed out').includes('one-machine/ceph'));
});

test("the failed step's own row comes first, unless it has only a stock phrase of another row's message", () => {
  const pagesFor = (step: string, output: string) =>
    troublesOfRun(manifest, step, [output]).map(({ page }) => page);
  const refused = 'Host key verification failed.';
  const step = manifest.steps.find(({ page }) => page === 'living-with-it/gitops')!.id;
  assert.deepEqual(pagesFor(step, refused), ['living-with-it/gitops']);
  assert.deepEqual(pagesFor('ceph-conf', refused), ['appendices/messages']);
  assert.deepEqual(pagesFor('ceph-conf', 'etcdserver: request timed out'), ['appendices/messages']);
});
