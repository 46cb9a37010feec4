import assert from 'node:assert/strict';
import { test } from 'node:test';
import { qemuArgv } from './qemu.ts';
import { umlArgv } from './uml.ts';

const kernel = { linux: '/k/linux', release: '7.2.12-kfs', modules: '/k/modules' };
const machine = {
  ...{ name: 'n1', mac: '52:54:00:77:00:11', tap: 'tap0', memory: 1024, run: '/run/lab' },
  router: '10.77.0.1',
  disks: ['/d/disk0.img', '/d/disk1.img'],
};
const emulator = { argv: ['qemu'], env: {}, ovmf: '/fw', kvm: false };
const pc = { ...machine, vars: '/d/vars.fd', firmware: 'bios' as const };

const boot = { from: 'disk', args: '' } as const;

test('a User-mode Linux machine has its disks in order, its card on its tap and its console on standard output', () => {
  const argv = umlArgv(kernel, machine, { from: 'disk', args: 'root=LABEL=root  rw', initrd: '/d/initrd' });
  assert.equal(argv[0], '/k/linux');
  const card = 'vec0:transport=tap,ifname=tap0,depth=128,gro=1,mac=52:54:00:77:00:11,unplugged=n1.unplugged';
  const files = ['ubd0=/d/disk0.img', 'ubd1=/d/disk1.img', 'initrd=/d/initrd'];
  for (const word of [...files, 'mem=1024M', 'ssl0=fd:0,fd:1', card]) assert.ok(argv.includes(word), word);
  assert.deepEqual(argv.slice(-3), ['root=LABEL=root', 'rw', 'console=ttyS0']);
});

test('a console that the image names is not named twice', () => {
  const argv = umlArgv(kernel, machine, { from: 'disk', args: 'console=ttyS0 quiet' });
  assert.equal(argv.filter(word => word.startsWith('console=')).length, 1);
});

test('a QEMU machine boots its disk by its firmware, the network second', () => {
  const line = qemuArgv(emulator, pc, boot).join(' ');
  assert.match(line, /virtio-blk-pci,drive=d0,serial=DISK0-n1,bootindex=0/);
  assert.match(line, /virtio-net-pci,netdev=u0,mac=52:54:00:77:00:11,bootindex=1/);
  assert.match(line, /-accel tcg/);
  assert.doesNotMatch(line, /pflash|-kernel|-no-reboot/);
});

test('a QEMU machine may try the network first; with UEFI it does so by its own firmware', () => {
  const networkFirst = { ...pc, quirks: { networkFirst: true } };
  const line = qemuArgv(emulator, networkFirst, boot).join(' ');
  assert.match(line, /drive=d0,serial=DISK0-n1,bootindex=1 .*mac=52:54:00:77:00:11,bootindex=0$/);
  const uefi = qemuArgv(emulator, { ...pc, firmware: 'uefi' }, { from: 'network', args: '' }).join(' ');
  assert.match(uefi, /bootindex=1,romfile=$/);
});

test('a machine as they stand on shelves: a second card, another disk, large sectors, a wrong clock', () => {
  const quirks = { cards: 2, sectors: 4096, clock: -8, other: '/old.img' };
  const argv = qemuArgv(emulator, { ...pc, quirks }, boot);
  const line = argv.join(' ');
  assert.equal(argv.filter(word => word.startsWith('virtio-net-pci')).length, 2);
  assert.match(
    line,
    /drive=d0,serial=DISK0-n1,bootindex=0,logical_block_size=4096,physical_block_size=4096 /,
  );
  assert.match(line, /file=\/old\.img,\S+ -device virtio-blk-pci,drive=d2,serial=DISK2-n1 /);
  const base = Date.parse(`${/-rtc base=(\S+)/.exec(line)?.[1]}Z`);
  assert.ok(Math.abs(base - (Date.now() - 8 * 3_600_000)) < 5000);
  assert.ok(umlArgv(kernel, { ...machine, quirks }, boot).includes('ubd2=/old.img'));
});

test('a lab that is ahead by a month starts its machines with that date', () => {
  const quirks = { later: 31 };
  const then = Date.now() + 31 * 24 * 3_600_000;
  const uml = umlArgv(kernel, { ...machine, quirks }, boot).join(' ');
  assert.ok(Math.abs(Number(/systemd\.clock_usec=(\d+)/.exec(uml)?.[1]) / 1000 - then) < 5000);
  const pc31 = qemuArgv(emulator, { ...pc, quirks }, boot).join(' ');
  assert.ok(Math.abs(Date.parse(`${/-rtc base=(\S+)/.exec(pc31)?.[1]}Z`) - then) < 5000);
  assert.doesNotMatch(umlArgv(kernel, machine, boot).join(' '), /clock_usec/);
});

test('a QEMU machine with UEFI has its own variable store', () => {
  const line = qemuArgv(emulator, { ...pc, firmware: 'uefi' }, boot).join(' ');
  assert.match(line, /if=pflash,format=raw,readonly=on,file=\/fw\/OVMF_CODE_4M\.fd/);
  assert.match(line, /if=pflash,format=raw,file=\/d\/vars\.fd/);
  assert.doesNotMatch(line, /smm=on/);
});

test('Secure Boot has firmware of its own, whose variables nothing else can change', () => {
  const line = qemuArgv(emulator, { ...pc, firmware: 'secure-boot' }, boot).join(' ');
  assert.match(line, /-machine q35,smm=on .*readonly=on,file=\/fw\/OVMF_CODE_4M\.ms\.fd/);
  assert.match(line, /cfi\.pflash01,property=secure,value=on/);
});

test('the installer is started from outside, once: on its restart the emulator ends', () => {
  const installer = { from: 'installer', kernel: '/i/vmlinuz', initrd: '/i/initrd', args: 'a=b' } as const;
  const line = qemuArgv(emulator, pc, installer).join('|');
  assert.ok(
    line.endsWith('|-no-reboot|-kernel|/i/vmlinuz|-append|a=b console=ttyS0|-initrd|/i/initrd'),
    line,
  );
  assert.match(line, /drive=d0,serial=DISK0-n1,bootindex=1/);
});

test('both kinds of machine get a drop-in that lets chrony step the clock at any time', () => {
  for (const argv of [umlArgv(kernel, machine, boot), qemuArgv(emulator, pc, boot)]) {
    const base64 = /systemd\.unit-dropin\.chrony\.service[:=](\S+)/.exec(argv.join(' '))?.[1] ?? '';
    assert.match(atob(base64), /^ExecStartPost=-.* "makestep 1 -1" .*"maxpoll 10\.77\.0\.1 4"$/m);
  }
});

test('QEMU starts from the stick first, and for User-mode Linux it is the disk after the others', () => {
  const [stick, fromStick] = ['/s/stick.img', { from: 'stick', args: '' } as const];
  const order = qemuArgv(emulator, { ...pc, stick }, fromStick)
    .filter(word => /bootindex=/.test(word))
    .sort((a, b) => Number(a.at(-1)) - Number(b.at(-1)))
    .map(word => word.split(',')[0]);
  assert.deepEqual(order, ['usb-storage', 'virtio-blk-pci', 'virtio-net-pci']);
  const disks = umlArgv(kernel, { ...machine, stick }, fromStick).filter(word => word.startsWith('ubd'));
  assert.deepEqual(disks, ['ubd0=/d/disk0.img', 'ubd1=/d/disk1.img', 'ubd2=/s/stick.img']);
});
