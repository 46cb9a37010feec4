/** Slow: three emulated computers, with Debian's own kernel, go from their reports to a healthy etcd. */
import assert from 'node:assert/strict';
import { readFileSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { execa } from 'execa';
import { setInPlan } from '../../cluster/plan/edit.ts';
import { loadPlan } from '../../cluster/plan/load.ts';
import { MODELS } from '../../lab/models.ts';
import { machinePaths } from '../../lab/paths.ts';
import type { Suite } from '../harness/suite.ts';
import { type BookLab, UP } from './book-lab.ts';
import { inLab } from './in-lab.ts';
import { until } from './trial.ts';

/** What each must say of itself, in the order of `MODELS`. */
const REPORTS: Record<string, RegExp> = {
  n1: /UEFI, Secure Boot on.*e1000e, 1000.*SMART good, .*Microsoft basic data.*erase=OFFICE0-n1/s,
  n2: /BIOS.*igb, no link.*igb, 1000.*SERVER[01]-n2.*HBA mode/s,
  n3: /BIOS.*virtio_net, link.*drive-scsi0/s,
};

export const modelsSuite: Suite = {
  name: 'models',
  scope: 'full',
  minutes: 45,
  about: 'an office PC, an old server, and a Proxmox guest go from their reports to a healthy etcd',
  run: inLab('models', async book => {
    const names = Object.keys(REPORTS);
    const chapters = ['--from', 'one-machine/roots-of-trust', '--to', 'one-machine/etcd'];
    const destroy = names.flatMap(name => ['--destroy', name]);
    await book.succeeds(['image', 'report', '--out', join(book.state, 'report.img')]);
    await book.succeeds([...UP, '--models', ...Object.keys(MODELS)]);
    for (const name of names) await book.holds(`${name} describes itself`, () => describe(book, name));
    await book.holds('the reports become a plan', planFromReports);
    await book.runBook('--to', 'plan-env', '--fresh');
    await book.succeeds(['software', 'build', 'etcd']);
    await book.runBook(...chapters, '--route', 'see-it-work', '--fresh', ...destroy);
    await book.holds('each has the settings for its hardware', assertSettings);
    await book.holds('the watchdog restarts the office PC', crash);
  }),
};

/** Leaves the report and a picture of the screen in `output`. */
async function describe(book: BookLab, name: string): Promise<void> {
  const { lab, signal } = book;
  const { output } = book.context;
  const { mac, data } = (await lab.spec()).plan.machines.find(machine => machine.name === name)!;
  const { disk } = machinePaths(lab.paths, name);
  const changed = () => Array.from({ length: data.length + 1 }, (_, index) => statSync(disk(index)).mtimeMs);
  const before = changed();
  const stick = join(book.state, 'report.img');
  const report = `::/reports/${mac.replaceAll(':', '-')}`;
  const copy = (ending: string) =>
    execa`mcopy -n -i ${stick}@@2M ${report}.${ending} ${join(output, name)}.${ending}`;
  await lab.stick(name, stick);
  await lab.power(name, 'on');
  await until(() => copy('json'), signal);
  await sleep(3000);
  await book.attempt(['lab', 'screen', name, join(output, `${name}.png`)]);
  await lab.power(name, 'cut');
  await lab.stick(name);
  for (const ending of ['json', 'txt']) await copy(ending);
  assert.match(readFileSync(join(output, `${name}.txt`), 'utf8'), REPORTS[name]!);
  assert.deepEqual(changed(), before, 'a disk has changed');
}

/** The lab's own plan made the machines. The new one must find the same cards and disks. */
async function planFromReports(book: BookLab): Promise<void> {
  const file = book.paths.plan;
  const { network, machines, ssh } = loadPlan(file);
  rmSync(file);
  const report = (name: string) => `report=${join(book.context.output, name)}.json`;
  const init = [
    'plan',
    'init',
    '--subnet',
    network.subnet,
    '--workstation',
    network.workstation,
    '--machine',
  ];
  const first = `${report('n1')},address=${machines[0]!.address},power=lab,console=screen`;
  assert.match((await book.attempt([...init, first])).output, /disk isn't empty: OFFICE0-n1/);
  await book.kfs(...init, `${first},erase=OFFICE0-n1`);
  setInPlan(file, ['ssh', 'config'], ssh.config);
  await book.kfs('plan', 'add', report('n2'), report('n3'));
  assert.deepEqual(loadPlan(file).machines, machines.with(0, { ...machines[0]!, contents: 'erase' }));
  await book.kfs(...UP);
}

async function assertSettings(book: BookLab): Promise<void> {
  const expected: [string, string, RegExp][] = [
    ['n1', 'cat /sys/class/tty/console/active', /^tty0$/m],
    ['n1', 'ethtool --show-offload "$(basename /sys/class/net/en*)"', /^tcp-segmentation-offload: off/m],
    ['n1', 'realpath /dev/disk/by-partlabel/osd', /nvme0n1p8/],
    [
      'n1',
      'busctl get-property org.freedesktop.login1 /org/freedesktop/login1 org.freedesktop.login1.Manager HandleLidSwitch',
      /ignore/,
    ],
    ['n1', 'cat /sys/class/watchdog/watchdog0/state', /^active/],
    ['n2', 'cat /proc/cmdline', /console=tty0 console=ttyS0,115200/],
    ['n3', 'findmnt --output SOURCE /', /dev.sd[ab]3/],
  ];
  for (const [name, command, answer] of expected) assert.match(await book.root(command, name), answer);
}

/** With `kernel.panic=0`, a kernel that has crashed stays so. */
async function crash(book: BookLab): Promise<void> {
  const { signal } = book;
  const boot = () => book.root('cat /proc/sys/kernel/random/boot_id');
  const before = await boot();
  await book.root("sync; sysctl kernel.panic=0; systemd-run sh -c 'sleep 5; echo c > /proc/sysrq-trigger'");
  await until(async () => assert.notEqual(await boot(), before), signal);
  await until(async () => {
    const health = await book.root('kfs-etcdctl endpoint health --cluster 2>&1');
    assert.equal(health.match(/is healthy/g)?.length, 3);
  }, signal);
}
