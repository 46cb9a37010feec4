/** Machines that are saved while they run, and put back. */
import assert from 'node:assert/strict';
import { readFile, writeFile } from 'node:fs/promises';
import { dirname, join, relative } from 'node:path';
import { before, describe, test } from 'node:test';
import { tempFolder } from '../../base/testing/temp-folder.ts';
import { noLab, switchOn, testLab } from '../testing/support.ts';
import { CheckpointStore } from './states.ts';

describe('a lab that is saved', { skip: noLab, timeout: 1_200_000 }, () => {
  const { folder, lab, ssh, boot } = testLab();
  const states = new CheckpointStore(join(tempFolder(), 'saved'));
  const journal = join(folder, 'journal');
  const parts = { copied: ['journal'], linked: [] };

  before(() => boot(2));

  test('its machines go on meanwhile, and come back as they all were at that moment, with what was saved with them', async () => {
    await writeFile(journal, 'then');
    // Both write the time, as fast as they can, from before the moment until after it.
    const tick = 'while :; do date +%s%N > /root/tick; sync /root/tick; done';
    for (const name of ['n1', 'n2'])
      await ssh(name, `echo saved > /root/file; sync; nohup sh -c '${tick}' >/dev/null 2>&1 &`);
    const booted = await ssh('n1', 'cat /proc/sys/kernel/random/boot_id');
    await lab.saveCheckpoint('moment', {}, parts, states);
    assert.equal(await ssh('n1', 'cat /proc/sys/kernel/random/boot_id'), booted, 'it has not been restarted');
    await writeFile(journal, 'now');
    for (const name of ['n1', 'n2']) await ssh(name, 'rm /root/file; sync');
    const settled: string[] = [];
    await lab.restoreCheckpoint('moment', [], states, async prepared => {
      const twin = join(prepared, relative(dirname(lab.paths.root), journal));
      for (const file of [twin, journal]) settled.push(await readFile(file, 'utf8'));
    });
    assert.deepEqual(settled, ['then', 'now'], 'it can be changed before anything is put in place');
    assert.equal(await readFile(journal, 'utf8'), 'then');
    await Promise.all(['n1', 'n2'].map(name => switchOn(lab, name)));
    const ticks: number[] = [];
    for (const name of ['n1', 'n2']) {
      const [saved, tick] = (await ssh(name, 'cat /root/file /root/tick')).split('\n');
      assert.equal(saved, 'saved');
      ticks.push(Number(tick) / 1e9);
    }
    assert.ok(Math.abs(ticks[0]! - ticks[1]!) < 2, `one moment for both, not ${ticks.join(' and ')}`);
  });
});
