/** What the patches promise, tried by small programs on a machine. */
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, test } from 'node:test';
import { ensureBuilder } from '../../software/builder/builder.ts';
import type { Lab } from '../lab.ts';
import { withOneMachine } from '../testing/one-machine.ts';
import { noLab, sshTo } from '../testing/support.ts';

describe("the lab's kernel", { skip: noLab, timeout: 3_600_000 }, () => {
  let folder: string;
  let lab: Lab;
  let image: string;

  /** What a program of `trials/` prints on the machine. */
  async function trial(name: string): Promise<string> {
    const binds = [
      { from: join(import.meta.dirname, 'trials'), to: '/recipe' },
      { from: folder, to: '/out' },
    ];
    const builder = await ensureBuilder();
    await builder.run(['gcc', '-O1', '-s', '-o', `/out/${name}`, `/recipe/${name}.c`], { binds });
    const program = await readFile(join(folder, name), 'base64');
    return sshTo(lab, image, 'n1', `echo ${program} | base64 -d >${name}; chmod +x ${name}; ./${name}`);
  }

  withOneMachine('kernel-test', made => {
    ({ folder, lab, image } = made);
  });

  test('memory that one thread gives back is gone, although another thread runs meanwhile', async () => {
    assert.equal(await trial('given-back'), 'empty');
  });

  test('a page that the kernel has written to is not thrown away', async () => {
    assert.equal(await trial('written'), 'kept');
  });

  test("a program reads the kernel's time without a system call, also while the clock is corrected", async () => {
    assert.equal(await trial('clock'), 'right');
  });
});
