import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';
import { execa } from 'execa';
import { testFolder } from '../../software/testing/folder.ts';
import { OFFLINE, straysIn } from './offline.ts';

test('a packet that is not for the loopback network is named, and the command keeps its status', async t => {
  const report = join(testFolder(t), 'strays');
  // The address is one of the test's own namespace.
  const script =
    'ip address add 198.51.100.1 dev lo || exit; (: < /dev/tcp/127.0.0.1/22); (: < /dev/tcp/198.51.100.1/22); exit 7';
  const { exitCode, stderr } = await execa(
    'unshare',
    ['--map-root-user', '--net', 'sh', OFFLINE, report, 'bash', '-c', script],
    { reject: false, env: { PATH: `${process.env.PATH}:/usr/sbin` } },
  );
  assert.equal(exitCode, 7, stderr);
  assert.match(straysIn(report).join('\n'), /^a test tried to reach 198\.51\.100\.1:22\..*$/);
});
