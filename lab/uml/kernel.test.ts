/** What the patches promise, tried by small programs on a machine. */
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { before, describe, test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { ensureBuilder } from '../../software/builder/builder.ts';
import { inside, noLab, testLab } from '../testing/support.ts';

describe("the lab's kernel", { skip: noLab, timeout: 3_600_000 }, () => {
  const { folder, lab, ssh, boot } = testLab();

  /** What a program of `trials/` prints on the machine. */
  async function trial(name: string): Promise<string> {
    const binds = [
      { from: join(import.meta.dirname, 'trials'), to: '/recipe' },
      { from: folder, to: '/out' },
    ];
    const builder = await ensureBuilder();
    await builder.run(['gcc', '-O1', '-s', '-o', `/out/${name}`, `/recipe/${name}.c`], { binds });
    const program = await readFile(join(folder, name), 'base64');
    return ssh('n1', `echo ${program} | base64 -d >${name}; chmod +x ${name}; ./${name}`);
  }

  before(() => boot());

  test('memory that one thread gives back is gone, although another thread runs meanwhile', async () => {
    assert.equal(await trial('given-back'), 'empty');
  });

  test('a page that the kernel has written to is not thrown away', async () => {
    assert.equal(await trial('written'), 'kept');
  });

  test("a program reads the kernel's time without a system call, also while the clock is corrected", async () => {
    assert.equal(await trial('clock'), 'right');
  });

  test('a machine sends again after the host has refused some of its packets', async () => {
    const setTap = (state: string) => inside(lab, ['ip', 'link', 'set', 'tap0', state]);
    const sending = 'for n in $(seq 50); do echo >/dev/udp/10.77.0.1/9; sleep 0.2; done';
    await ssh('n1', `setsid --fork bash -c '${sending}' >/dev/null 2>&1`);
    await setTap('down');
    await sleep(2000);
    await setTap('up');
    const dropped = await ssh('n1', 'cat /sys/class/net/*/statistics/tx_dropped');
    assert.match(dropped, /[1-9]/);
  });
});
