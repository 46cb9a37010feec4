/** What a machine sees when its cable is pulled. It has no network then, so it reports on its console. */
import assert from 'node:assert/strict';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, describe, test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { ensureTestImage } from './image/test-image.ts';
import type { Lab } from './lab.ts';
import { machinePaths } from './paths.ts';
import { BOOT_LIMIT_MS, closedLab, noLab, planOf, sshTo, switchOn } from './testing/support.ts';

const REPORTER = `[Service]
ExecStart=sh -c 'while sleep 1; do echo carrier=$(cat /sys/class/net/[ev]*/carrier) >/dev/console; done'
[Install]
WantedBy=multi-user.target`;

for (const backend of ['uml', 'qemu'] as const)
  describe(`the cable of a ${backend} machine`, { skip: noLab, timeout: 3_600_000 }, () => {
    let folder: string;
    let image: string;
    let lab: Lab;

    /** Waits until the machine reports this state, and returns all its reports from now until then. */
    async function reportsUntil(carrier: string): Promise<string[]> {
      const { log } = machinePaths(lab.paths, 'n1');
      await writeFile(log, '');
      for (const limit = Date.now() + BOOT_LIMIT_MS; Date.now() < limit; await sleep(200)) {
        const reports: string[] = (await readFile(log, 'utf8')).match(/(?<=carrier=)\d/g) ?? [];
        if (reports.includes(carrier)) return reports;
      }
      assert.fail(`n1 didn't report carrier=${carrier}`);
    }

    before(async () => {
      folder = await mkdtemp(join(tmpdir(), 'kfs-cable-test-'));
      image = await ensureTestImage();
      lab = closedLab(join(folder, 'lab'));
      const settings = { backend, image, memory: 512, disk: 2, data: 1 };
      await lab.up({ plan: await planOf(folder, 1, backend), settings });
      await switchOn(lab, 'n1');
      const install = `cat >/etc/systemd/system/carrier.service <<'EOF'\n${REPORTER}\nEOF`;
      await sshTo(lab, image, 'n1', `${install}\nsystemctl enable --now carrier; sync`);
    });

    after(async () => {
      await lab?.down({ cut: true, erase: true });
      await rm(folder, { recursive: true, force: true });
    });

    test('takes the carrier away, and gives it back', async () => {
      await reportsUntil('1');
      await lab.cable('n1', false);
      await reportsUntil('0');
      await lab.cable('n1', true);
      await reportsUntil('1');
    });

    test('can be pulled while the machine is frozen', async () => {
      await lab.power('n1', 'freeze');
      await lab.cable('n1', false);
      await lab.power('n1', 'thaw');
      await reportsUntil('0');
    });

    test('stays out when the machine starts again, until it is plugged in', async () => {
      await lab.cable('n1', false);
      await lab.power('n1', 'reset');
      assert.equal((await reportsUntil('0'))[0], '0');
      await lab.cable('n1', true);
      await lab.waitForSsh('n1', BOOT_LIMIT_MS);
      assert.equal(await sshTo(lab, image, 'n1', 'cat /sys/class/net/[ev]*/carrier'), '1');
    });
  });
