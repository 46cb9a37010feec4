/** What a machine sees when its cable is pulled. It has no network then, so it reports on its console. */
import assert from 'node:assert/strict';
import { writeFile } from 'node:fs/promises';
import { before, describe, test } from 'node:test';
import { machinePaths } from './paths.ts';
import { BOOT_LIMIT_MS, logged, noLab, testLab } from './testing/support.ts';

const REPORTER = `[Service]
ExecStart=sh -c 'while sleep 1; do echo carrier=$(cat /sys/class/net/[ev]*/carrier) >/dev/console; done'
[Install]
WantedBy=multi-user.target`;

for (const backend of ['uml', 'qemu'] as const)
  describe(`the cable of a ${backend} machine`, { skip: noLab, timeout: 3_600_000 }, () => {
    const { lab, ssh, boot } = testLab();

    /** Waits until the machine reports this state, and returns all its reports from now until then. */
    async function reportsUntil(carrier: string): Promise<string[]> {
      const { log } = machinePaths(lab.paths, 'n1');
      await writeFile(log, '');
      const { input } = await logged(lab, 'n1', RegExp(`carrier=${carrier}`));
      return input.match(/(?<=carrier=)\d/g)!;
    }

    before(async () => {
      await boot(1, { backend });
      const install = `cat >/etc/systemd/system/carrier.service <<'EOF'\n${REPORTER}\nEOF`;
      await ssh('n1', `${install}\nsystemctl enable --now carrier; sync`);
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
      assert.equal(await ssh('n1', 'cat /sys/class/net/[ev]*/carrier'), '1');
    });
  });
