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
import type { Suite, SuiteContext } from '../harness/suite.ts';
import { asRoot } from './as-root.ts';
import { type BookLab, inBookLab } from './book-lab.ts';
import { runBook, succeeds, untilFailure } from './book-run.ts';
import { holds, until } from './trial.ts';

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
  run: inBookLab('models', (book, context) => {
    const { signal, output } = context;
    const { state } = book;
    const names = Object.keys(REPORTS);
    const trial = (title: string, work: () => Promise<void>) => () =>
      holds(title, signal, () => work().then(() => []));
    const chapters = ['--from', 'one-machine/roots-of-trust', '--to', 'one-machine/etcd'];
    const destroy = names.flatMap(name => ['--destroy', name]);
    return untilFailure([
      () => succeeds(state, ['image', 'report', '--out', join(state, 'report.img')], signal),
      () =>
        succeeds(state, ['lab', 'up', '--closed', '--no-power', '--models', ...Object.keys(MODELS)], signal),
      ...names.map(name => trial(`${name} describes itself`, () => describe(book, name, context))),
      trial('the reports become a plan', () => planFromReports(book, output)),
      () => runBook(state, ['--to', 'plan-env', '--fresh'], signal),
      () => succeeds(state, ['software', 'build', 'etcd'], signal),
      () => runBook(state, [...chapters, '--route', 'see-it-work', '--fresh', ...destroy], signal),
      trial('each has the settings for its hardware', () => assertSettings(book)),
      trial('the watchdog restarts the office PC', () => crash(book, signal)),
    ]);
  }),
};

/** Leaves the report and a picture of the screen in `output`. */
async function describe(book: BookLab, name: string, { output, signal }: SuiteContext): Promise<void> {
  const { lab } = book;
  const { mac, data } = (await lab.spec()).plan.machines.find(machine => machine.name === name)!;
  const { disk } = machinePaths(lab.paths, name);
  const changed = () => Array.from({ length: data.length + 1 }, (_, index) => statSync(disk(index)).mtimeMs);
  const before = changed();
  const stick = join(book.state, 'report.img');
  const copy = (ending: string) =>
    execa('mcopy', [
      '-n',
      '-i',
      `${stick}@@2M`,
      `::/reports/${mac.replaceAll(':', '-')}.${ending}`,
      join(output, `${name}.${ending}`),
    ]);
  await lab.stick(name, stick);
  await lab.power(name, 'on');
  await until(() => copy('json'), signal);
  await sleep(3000);
  await book.kfs('lab', 'screen', name, join(output, `${name}.png`));
  await lab.power(name, 'cut');
  await lab.stick(name);
  for (const ending of ['json', 'txt']) await copy(ending);
  assert.match(readFileSync(join(output, `${name}.txt`), 'utf8'), REPORTS[name]!);
  assert.deepEqual(changed(), before, 'a disk has changed');
}

/** The lab's own plan made the machines. The new one must find the same cards and disks. */
async function planFromReports(book: BookLab, output: string): Promise<void> {
  const file = book.paths.plan;
  const { network, machines, ssh } = loadPlan(file);
  rmSync(file);
  const report = (name: string) => `report=${join(output, name)}.json`;
  const init = (more: string) =>
    book.kfs(
      'plan',
      'init',
      '--subnet',
      network.subnet,
      '--workstation',
      network.workstation,
      '--machine',
      `${report('n1')},address=${machines[0]!.address},power=lab,console=screen${more}`,
    );
  assert.match((await init('')).output, /disk isn't empty: OFFICE0-n1/);
  assert.equal((await init(',erase=OFFICE0-n1')).status, 0);
  setInPlan(file, ['ssh', 'config'], ssh.config);
  assert.equal((await book.kfs('plan', 'add', report('n2'), report('n3'))).status, 0);
  assert.deepEqual(loadPlan(file).machines, machines.with(0, { ...machines[0]!, contents: 'erase' }));
  assert.equal((await book.kfs('lab', 'up', '--closed', '--no-power')).status, 0);
}

async function assertSettings({ paths }: BookLab): Promise<void> {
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
  for (const [name, command, answer] of expected)
    assert.match(await asRoot(paths.sshConfig, name, command), answer);
}

/** With `kernel.panic=0`, a kernel that has crashed stays so. */
async function crash(book: BookLab, signal: AbortSignal): Promise<void> {
  const boot = () => book.root('cat /proc/sys/kernel/random/boot_id');
  const before = await boot();
  await book.root("sync; sysctl kernel.panic=0; systemd-run sh -c 'sleep 5; echo c > /proc/sysrq-trigger'");
  await until(async () => assert.notEqual(await boot(), before), signal);
  await until(async () => {
    const health = await book.root('kfs-etcdctl endpoint health --cluster 2>&1');
    assert.equal(health.match(/is healthy/g)?.length, 3);
  }, signal);
}
