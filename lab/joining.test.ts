/** A machine joins a lab that is up, and is then cut off from it in ways that are not a power cut. */
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { before, describe, test } from 'node:test';
import type { LabStatus } from './lab.ts';
import { logged, noLab, planOf, switchOn, testLab } from './testing/support.ts';

const powers = ({ machines }: LabStatus) => machines.map(({ name, power }) => `${name} ${power}`);

describe('a lab that grows', { skip: noLab, timeout: 1_200_000 }, () => {
  const { folder, lab, ssh, boot } = testLab();
  const reaches = (patience: number) =>
    ssh(
      'n1',
      `timeout ${patience} bash -c 'until : </dev/tcp/n2/22; do sleep 0.1; done' 2>/dev/null && echo yes || echo no`,
    );
  const booted = () => ssh('n1', 'cat /proc/sys/kernel/random/boot_id');

  before(() => boot());

  test('a machine that the plan has now joins, and the others go on', async () => {
    const before = await booted();
    const { machines: known, ...plan } = await planOf(folder, 1);
    const second = { ...known[0]!, name: 'n2', mac: '52:54:00:77:00:12', address: '10.77.0.12' };
    const status = await lab.up({ plan: { ...plan, machines: [...known, second] } });
    assert.deepEqual(powers(status), ['n1 on', 'n2 off']);
    await switchOn(lab, 'n2');
    assert.equal(await booted(), before);
    assert.match(await ssh('n1', 'getent hosts n2'), /^10\.77\.0\.12 /, 'the router knows its name');
    assert.equal(await reaches(10), 'yes');
  });

  test('a machine stays that a plan elsewhere may have', async () => {
    const plan = await planOf(folder, 1);
    const { settings } = await lab.spec();
    const status = await lab.up({ plan, keepOthers: true });
    assert.deepEqual(powers(status), ['n1 on', 'n2 on']);
    assert.deepEqual((await lab.spec()).settings, settings);
  });

  test('the router stops giving addresses when the plan says so, and the machines go on', async () => {
    const before = await booted();
    const config = () => readFile(join(lab.paths.run, 'dnsmasq.conf'), 'utf8');
    const { plan } = JSON.parse(await readFile(lab.paths.spec, 'utf8'));
    const up = (withoutLeases?: boolean) =>
      lab.up({ plan: { ...plan, network: { ...plan.network, withoutLeases } } });
    assert.match(await config(), /^dhcp-range=/m);
    await up(true);
    assert.doesNotMatch(await config(), /^dhcp-range=/m);
    await up();
    assert.match(await config(), /^dhcp-range=/m);
    assert.equal(await booted(), before);
  });

  test('a cable that is out cuts it off until it is in again', async () => {
    await lab.cable('n2', false);
    assert.equal(await reaches(2), 'no');
    await lab.cable('n2', true);
    assert.equal(await reaches(10), 'yes');
  });

  test('a frozen machine is on and does nothing, and goes on after it', async () => {
    await ssh('n2', 'touch /run/before');
    await lab.power('n2', 'freeze');
    assert.equal(await reaches(2), 'no');
    const status = await lab.status();
    assert.ok(status.up && status.machines[1]?.power === 'on' && status.machines[1].frozen);
    await lab.power('n2', 'thaw');
    assert.equal(await ssh('n2', 'ls /run/before'), '/run/before');
  });

  test('a PC joins with the firmware that is asked for, and the fast machines go on', async () => {
    const before = await booted();
    const { plan } = await lab.spec();
    const pc = (await planOf(folder, 3, 'qemu')).machines[2]!;
    const grown = { ...plan, machines: [...plan.machines, pc] };
    await lab.up({ plan: grown, settings: { firmware: 'uefi' } });
    await lab.power('n3', 'on');
    await logged(lab, 'n3', /BdsDxe/);
    await lab.power('n3', 'cut');
    await assert.rejects(lab.up({ plan: grown, settings: { firmware: 'bios' } }), /settings changed/);
    assert.equal(await booted(), before);
  });
});
