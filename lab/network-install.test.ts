/**
 * The book's own image, installed over the network: by the commands that a reader types, on a machine that starts
 * nothing but what `kfs install boot` has made.
 */
import assert from 'node:assert/strict';
import { rename, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { before, describe, test } from 'node:test';
import { execa } from 'execa';
import { isBlank } from './machine/boot.ts';
import { machinePaths } from './paths.ts';
import { installation } from './testing/installation.ts';
import { BOOT_LIMIT_MS, logged, noLab } from './testing/support.ts';

describe('a machine that is installed over the network', { skip: noLab, timeout: 3_600_000 }, () => {
  const { state, lab, kfs, status, makeConfigs, serve, login } = installation();
  const files = () => machinePaths(lab.paths, 'n1');

  before(async () => {
    await kfs('image', 'build');
    await kfs('lab', 'up', '--no-power');
    await makeConfigs(['n1']);
    await kfs('install', 'boot', '--out', join(state, 'network'));
    await kfs('lab', 'up', '--no-power', '--image', join(state, 'network'));
    await serve();
  });

  /** Starts the machine, and waits until its installer has given up; what it said about that. */
  async function failure(): Promise<string> {
    await writeFile(files().log, '');
    await lab.power('n1', 'on');
    const gaveUp =
      /FAILED: (.*?)\r*\n[\s\S]*kfs-install: \[\d+ s\] (the disk was not touched|nothing boots from)/;
    const [, said] = await logged(lab, 'n1', gaveUp);
    await assert.rejects(lab.waitForSsh('n1', 500), {
      message: /^n1 didn't respond to ssh within/,
      next: 'see how far the machine has started: kfs lab console n1',
    });
    await lab.power('n1', 'cut');
    return said!;
  }

  test('gets nothing, and keeps its disk, as long as it is not armed', async () => {
    assert.match(await failure(), /refused: no machine with the card 52:54:00:77:00:11 is armed/);
    assert.ok(await isBlank(files().disk(0)));
    const { machines, requests } = await status();
    assert.equal(machines[0].armed, undefined);
    assert.deepEqual(
      requests.map((asked: { from: string }) => asked.from),
      ['10.77.0.11'],
    );
  });

  test('does not become bootable when the image is only half there', async () => {
    const image = join(state, 'mirror', 'os-image', '13', 'amd64', 'os.raw.zst');
    await rename(image, `${image}.whole`);
    await execa('sh', ['-c', 'head --bytes=64M "$1.whole" >"$1"', 'sh', image]);
    await kfs('install', 'arm', 'n1');
    assert.match(await failure(), /the image from the workstation has the digest [0-9a-f]{64}, not /);
    assert.ok(await isBlank(files().disk(0)), 'there is no partition table');
    await rename(`${image}.whole`, image);
  });

  test('is installed when it is armed, although the connection breaks, and answers under its own key', async () => {
    await kfs('install', 'arm', 'n1');
    await writeFile(files().log, '');
    await lab.power('n1', 'on');
    await logged(lab, 'n1', /writing the image/);
    await lab.cable('n1', false);
    await logged(lab, 'n1', /the image didn't arrive completely/);
    await lab.cable('n1', true);
    await lab.waitForSsh('n1', BOOT_LIMIT_MS);
    assert.equal(await login('n1', 'hostname; findmnt --noheadings --output SOURCE /'), 'n1\n/dev/ubda3');
    const { machines, requests } = await status();
    assert.equal(machines[0].handed.name, 'n1');
    assert.equal(requests.at(-1).outcome, 'handed out');
    await lab.power('n1', 'off');
  });

  test('is refused when it asks a second time, which is reported', async () => {
    await lab.wipe('n1');
    assert.match(await failure(), /refused: n1 has already received its config/);
    assert.ok(await isBlank(files().disk(0)));
    assert.match(
      await kfs('install', 'status'),
      /REFUSED n1 at 10\.77\.0\.11: n1 has already received its config/,
    );
  });
});
