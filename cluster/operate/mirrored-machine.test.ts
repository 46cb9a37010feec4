import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { cannotRunSshd, TestSshd } from '../../runner/machine/testing/sshd.ts';
import { fileServer } from '../../software/testing/file-server.ts';
import { testFolder } from '../../software/testing/folder.ts';
import { MirroredMachine } from './mirrored-machine.ts';

const skip = cannotRunSshd();
const FETCH = 'echo "$KFS_MIRROR"; curl --fail --silent "$KFS_MIRROR/SHA256SUMS"';
const NOBODY = 'http://127.0.0.1:1';

function mirrorWith(t: TestContext, list: string): string {
  const folder = testFolder(t);
  writeFileSync(join(folder, 'SHA256SUMS'), list);
  return folder;
}

async function connected(t: TestContext, ...settings: string[]) {
  const sshd = await TestSshd.start(settings);
  const mirror = mirrorWith(t, 'ours');
  const machine = new MirroredMachine(sshd, mirror);
  t.after(async () => {
    await machine.close();
    await sshd.stop();
  });
  const check = async (KFS_MIRROR: string) =>
    (await machine.capture(FETCH, { KFS_MIRROR }, 60_000)).output.split('\n');
  return { machine, mirror, check };
}

test("a check gets the mirror directly, or through ssh if the plan's address is dead or another's", {
  skip,
}, async t => {
  const { mirror, check } = await connected(t);
  const direct = (await fileServer(t, mirror)).url;
  assert.deepEqual(await check(direct), [direct, 'ours']);
  assert.equal((await check(NOBODY))[1], 'ours');
  assert.equal((await check((await fileServer(t, mirrorWith(t, 'theirs'))).url))[1], 'ours');
});

test('a step gets it through ssh, and leaves no open port on the machine', { skip }, async t => {
  const { machine } = await connected(t);
  await machine.start({
    id: 'a',
    script: FETCH,
    env: { KFS_MIRROR: NOBODY },
    timeoutMs: 60_000,
    size: { columns: 80, rows: 24 },
  });
  let output = '';
  await machine.follow('a', 0, ({ bytes }) => {
    output += Buffer.from(bytes);
  });
  const [url, list] = output.split('\r\n');
  assert.equal(list, 'ours');
  assert.equal((await machine.capture(`curl --silent ${url}`, {}, 60_000)).status, 7);
});

test("where sshd forbids forwarding, the step fails at the plan's address", { skip }, async t => {
  const { check } = await connected(t, 'DisableForwarding yes');
  assert.equal((await check(NOBODY))[0], NOBODY);
});
