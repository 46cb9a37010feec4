import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parsePlan } from '../plan/load.ts';
import { ONE } from '../plan/testing/plans.ts';

const withTarget = (target: string) => parsePlan(`${ONE}backup:\n  target: ${target}\n`, 'cluster.yaml');

for (const target of [
  'rest:https://attic.example.org:8000/home/',
  'sftp:me@nas:/volume1/backup',
  'sftp://me@nas.example.org:2222//srv/backup',
  'disk:n1:/dev/disk/by-id/usb-WD_Elements_1-0:0-part1',
])
  test(`${target} is a target`, () => assert.deepEqual(withTarget(target).plan?.backup, { target, hour: 3 }));

for (const [target, what] of [
  ['https://attic.example.org/home', /isn't a target/],
  ['/mnt/backup', /isn't a target/],
  ['disk:n1:/dev/sdb1', /isn't a target/],
  ['sftp:me@nas:/my backup', /isn't a target/],
  ['sftp:me@nas:/$(reboot)', /isn't a target/],
  ['disk:n9:/dev/disk/by-label/backup', /on n9, which isn't a machine/],
  ['rest:https://me:hunter2@attic/home', /^the target contains a login, and the plan isn't secret$/],
  ['sftp://me:hunter2@nas//srv', /^the target contains a login, and the plan isn't secret$/],
] as const)
  test(`${target} is refused at its line`, () => {
    const { issues } = withTarget(target);
    assert.deepEqual(
      issues.map(({ place }) => place?.line),
      [16],
    );
    assert.match(issues[0]!.what, what);
  });

test('a target of the right form is refused for the character that it has', () => {
  assert.match(withTarget('rest:https://[2001:db8::5]:8000/home').issues[0]!.next, /IPv6/);
  assert.match(withTarget('sftp:me@nas:/Büro').issues[0]!.next, /`ü`/);
});

test('backups are refused on a disk that the book erases, and on its partitions', () => {
  const disk = '/dev/disk/by-id/usb-A-0:0';
  const issues = (used: RegExp, target: string) =>
    parsePlan(`${ONE.replace(used, disk)}backup: { target: 'disk:n1:${target}' }`, 'plan').issues;
  assert.match(issues(/(?<=data: \[)[^\]]+/, disk)[0]!.what, /also a data disk of n1/);
  assert.match(issues(/(?<=disk: )\S+/, `${disk}-part2`)[0]!.what, /also the system disk/);
  assert.deepEqual(issues(/(?<=data: \[)[^\]]+/, `${disk}1`), []);
});
