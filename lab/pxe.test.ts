/**
 * A bare PC that starts from the network: from its firmware's first question to ssh, by the commands that a reader types.
 * The network is before the disk in its boot order, so that only the workstation's silence keeps it from a second
 * installation.
 */
import assert from 'node:assert/strict';
import { describe, type TestContext, test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { until } from '../base/until.ts';
import { isBlank } from './machine/boot.ts';
import { machinePaths } from './paths.ts';
import { installation } from './testing/installation.ts';
import { noLab } from './testing/support.ts';

/** Emulated, on a busy host. */
const LIMIT_MS = 40 * 60_000;

const SILENCE = /n1 asked how to start from the network, and got no answer, so it starts from its disk/;
const SAID_AGAIN_MS = 61_000;

const skip = noLab || (!process.env.KFS_FULL && 'takes an hour: kfs test slow --only network');

describe('a bare PC on the network', { skip, timeout: 2 * LIMIT_MS }, () => {
  for (const [firmware, restarts] of [
    ['bios', 1],
    ['secure-boot', 10],
  ] as const) {
    test(`is installed by ${firmware} when it is armed, once, and then starts from its disk, ${restarts} times`, {
      timeout: LIMIT_MS,
    }, async t => {
      const { lab, kfs, status, login, said } = await barePcs(t, ['n1'], firmware, '--network-first');

      await lab.power('n1', 'on');
      await said(SILENCE);
      await lab.power('n1', 'cut');
      assert.ok(await isBlank(machinePaths(lab.paths, 'n1').disk(0)), 'nobody has touched the disk');

      await kfs('install', 'arm', 'n1');
      const begun = Date.now();
      await lab.power('n1', 'on');
      await said(/handed out to n1 at 10\.77\.0\.11/);
      t.diagnostic(`power-on to the installer's question: ${Math.round((Date.now() - begun) / 1000)} s`);
      await lab.waitForSsh('n1', LIMIT_MS);
      t.diagnostic(`power-on to ssh: ${Math.round((Date.now() - begun) / 1000)} s`);
      const id = await login('n1', 'cat /etc/machine-id');

      // Each time, the firmware asks the network first. The server says so once a minute at most.
      for (let restart = 1; restart <= restarts; restart++) {
        await lab.power('n1', 'reset');
        await Promise.all([said(SILENCE, 1 + restart), sleep(SAID_AGAIN_MS)]);
      }
      await lab.waitForSsh('n1', LIMIT_MS);
      assert.equal(await login('n1', 'cat /etc/machine-id'), id, 'it is the same installation');
      const { requests } = await status();
      assert.deepEqual(
        requests.map(({ outcome }: { outcome: string }) => outcome),
        ['handed out'],
      );
    });
  }

  test('two that are switched on together each get their own system', { timeout: LIMIT_MS }, async t => {
    const names = ['n1', 'n2'];
    const { lab, kfs, status, login } = await barePcs(t, names, 'bios');
    for (const name of names) await kfs('install', 'arm', name);
    const begun = Date.now();
    for (const name of names) await lab.power(name, 'on');
    for (const name of names) {
      await lab.waitForSsh(name, LIMIT_MS);
      t.diagnostic(`power-on to ssh, ${name}: ${Math.round((Date.now() - begun) / 1000)} s`);
      assert.equal(await login(name, 'hostname'), name);
    }
    const { requests } = await status();
    const handed = requests.map((asked: Record<string, string>) => `${asked.machine} ${asked.outcome}`);
    assert.deepEqual(handed.sort(), ['n1 handed out', 'n2 handed out']);
  });
});

/** Switched off, with empty disks, and their configs ready. `said` waits until the server has said something, so many times. */
async function barePcs(t: TestContext, names: string[], firmware: string, ...options: string[]) {
  const made = installation(t);
  const { kfs } = made;
  await kfs('image', 'build');
  const pcs = ['--machines', String(names.length), '--backend', 'qemu', '--firmware', firmware, ...options];
  await kfs('lab', 'up', '--no-power', ...pcs, '--memory', '2048', '--disk', '8', '--data', '1');
  await made.makeConfigs(names);
  const server = await made.serve('--boot');
  const said = async (what: RegExp, times = 1) => {
    const hasSaid = () => [...server.said.matchAll(RegExp(what, 'g'))].length >= times;
    await until(() => hasSaid() || server.exitCode !== null, { timeout: LIMIT_MS, pause: 200 });
    assert.ok(hasSaid(), `the server has said only:\n${server.said}`);
  };
  await said(/waiting for armed machines/);
  return { ...made, said };
}
