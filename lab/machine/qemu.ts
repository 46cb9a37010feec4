/** QEMU: an emulated PC with firmware, for what firmware, boot loader and the distribution's kernel matter to. */
import { connect } from 'node:net';
import { join } from 'node:path';
import type { Model } from '../models.ts';
import { inDays } from '../network/time.ts';
import { type Firmware, serialOf } from '../spec.ts';
import type { Boot } from './boot.ts';
import { CLOCK_CREDENTIAL, clockDropIn } from './clock.ts';
import type { Hardware } from './uml.ts';

export interface Emulator {
  /** How the program is started; firmware folders are included. */
  argv: string[];
  env: Record<string, string>;
  /** Folder of the UEFI firmware. */
  ovmf: string;
  kvm: boolean;
}

/** Its code, or the variables with which a machine is new: for Secure Boot with Microsoft's keys. */
export function ovmfFile({ ovmf }: Emulator, part: 'CODE' | 'VARS', firmware: Firmware): string {
  return join(ovmf, `OVMF_${part}_4M${firmware === 'secure-boot' ? '.ms' : ''}.fd`);
}

/**
 * systemd gives up on a partition after 90 seconds, and an emulated processor may need longer to find it. systemd reads
 * this drop-in from the firmware's tables.
 */
const PATIENT = credential(
  'systemd.unit-dropin.dev-disk-.device',
  btoa('[Unit]\nJobRunningTimeoutSec=10min\n'),
);

function credential(name: string, base64: string): string[] {
  return ['-smbios', `type=11,value=io.systemd.credential.binary:${name}=${base64}`];
}

/** Only the firmware's own code may then change its variables. */
const PROTECTED = ['-global', 'driver=cfi.pflash01,property=secure,value=on'];

/**
 * `max` is fine on QEMU 10 and later under TCG. Disk first, network second: an empty disk falls through to a
 * network boot, and once it is installed it wins.
 */
export function qemuArgv(
  emulator: Emulator,
  machine: Hardware & { vars: string; firmware: Firmware; model?: Model },
  boot: Boot,
): string[] {
  const accelerator = emulator.kvm
    ? ['-accel', 'kvm', '-cpu', 'host']
    : ['-accel', 'tcg,thread=multi,tb-size=512', '-cpu', EMULATED_PROCESSOR, ...PATIENT];
  const first = boot.kernel || machine.stick ? 1 : 0; // -kernel takes index 0 for itself, and a stick comes first
  const { cards = 1, sectors, clock = 0, later = 0, networkFirst, other } = machine.quirks ?? {};
  const [diskNth, cardNth] = networkFirst ? [first + 1, first] : [first, first + 1];
  // With UEFI, the firmware's own network client is tried, and not the one that QEMU puts on the card.
  const uefi = machine.firmware !== 'bios';
  const { model } = machine;
  const card = model?.card ?? 'virtio-net-pci';
  const rom = uefi && card === 'virtio-net-pci' ? ',romfile=' : '';
  // The virtual functions of two igb cards in adjacent slots would collide.
  const slot = model?.hasSpareCard ? ',addr=c' : '';
  const secure = machine.firmware === 'secure-boot';
  const disks = [...machine.disks, ...(other ? [other] : [])].flatMap((file, index) => [
    ...[
      '-drive',
      `file=${file},format=raw,if=none,id=d${index},cache=writeback,discard=unmap,detect-zeroes=unmap`,
    ],
    '-device',
    [
      `${diskDevice(model)},drive=d${index},serial=${(model?.serialOf ?? serialOf)(machine.name, index)}`,
      ...(index === 0 ? [`bootindex=${diskNth}`] : []),
      ...(index === 0 && sectors ? [`logical_block_size=${sectors},physical_block_size=${sectors}`] : []),
    ].join(','),
  ]);
  const stick = [
    ...['-drive', `file=${machine.stick},format=raw,if=none,id=stick`],
    ...(model?.lacksUsb
      ? ['-device', 'scsi-hd,drive=stick,bootindex=0']
      : ['-device', 'qemu-xhci', '-device', 'usb-storage,drive=stick,removable=on,bootindex=0']),
  ];
  const flash = [
    ...['-drive', `if=pflash,format=raw,readonly=on,file=${ovmfFile(emulator, 'CODE', machine.firmware)}`],
    ...['-drive', `if=pflash,format=raw,file=${machine.vars}`],
    ...(secure ? PROTECTED : []),
  ];
  return [
    ...emulator.argv,
    ...['-name', machine.name, '-machine', secure ? 'q35,smm=on' : 'q35', ...accelerator],
    ...credential(CLOCK_CREDENTIAL, clockDropIn(machine.router)),
    ...['-smp', '2', '-m', String(machine.memory)],
    ...['-nodefaults', '-display', 'none', '-device', 'virtio-rng-pci'],
    ...(model && !model.hasSerialPort
      ? []
      : ['-chardev', 'stdio,id=console,signal=off', '-serial', 'chardev:console']),
    // The chipset always has a watchdog, which would restart a machine that the lab has frozen.
    ...['-action', `watchdog=${model?.hasWatchdog ? 'reset' : 'none'}`],
    ...(model ? modelDevices(model, machine.mac) : []),
    ...['-qmp', `unix:${qmpSocket(machine.run, machine.name)},server=on,wait=off`],
    ...(uefi ? flash : []),
    ...disks,
    ...(machine.stick ? stick : []),
    ...['-netdev', `tap,id=u0,ifname=${machine.tap},script=no,downscript=no`],
    ...['-device', `${card},netdev=u0,mac=${machine.mac},bootindex=${cardNth}${rom}${slot}`],
    ...Array.from({ length: cards - 1 }, () => ['-device', 'virtio-net-pci']).flat(),
    ...(clock || later ? ['-rtc', `base=${clockOff(clock, later)}`] : []),
    ...(boot.kernel ? ['-no-reboot', '-kernel', boot.kernel, '-append', withConsole(boot.args)] : []),
    ...(boot.kernel && boot.initrd ? ['-initrd', boot.initrd] : []),
  ];
}

/** x86-64-v2 with AES. The further features of `max` cost more to emulate than they save. */
const EMULATED_PROCESSOR = 'qemu64,+ssse3,+sse4.1,+sse4.2,+popcnt,+aes,+pclmulqdq,+rdrand';

const withConsole = (args: string): string => (/\bconsole=/.test(args) ? args : `${args} console=ttyS0`);

function diskDevice(model?: Model): string {
  if (!model) return 'virtio-blk-pci';
  // QEMU's MegaRAID fails writes with the flag FUA, so its disks must not offer that.
  if (model.controller === 'megasas') return 'scsi-hd,dpofua=off';
  return model.controller === 'nvme' ? 'nvme' : 'scsi-hd';
}

const modelDevices = ({ controller, card, hasSpareCard }: Model, mac: string): string[] =>
  [
    'VGA',
    ...(controller === 'nvme' ? [] : [controller]),
    ...(hasSpareCard ? [`${card},id=spare,mac=02${mac.slice(2)},addr=a`] : []),
  ].flatMap(device => ['-device', device]);

/** The time in UTC, so many hours and days from now, as QEMU reads it. */
const clockOff = (hours: number, days: number): string =>
  inDays(days + hours / 24)
    .toISOString()
    .replace(/\..*/, '');

const qmpSocket = (run: string, name: string): string => join(run, `${name}.qmp`);

export const qemuPowerButton = (run: string, name: string): Promise<void> =>
  control(qmpSocket(run, name), { execute: 'system_powerdown' });

/** Gives the card its carrier or takes it away. The card stays so when the machine reboots. */
export const qemuCarrier = (run: string, name: string, carrier: boolean, card = 'u0'): Promise<void> =>
  control(qmpSocket(run, name), { execute: 'set_link', arguments: { name: card, up: carrier } });

export const qemuScreenshot = (run: string, name: string, filename: string): Promise<void> =>
  control(qmpSocket(run, name), { execute: 'screendump', arguments: { filename, format: 'png' } });

/** Sends one command to QEMU's control socket, and waits for the answer. */
function control(path: string, command: { execute: string; arguments?: object }): Promise<void> {
  return new Promise((resolve, reject) => {
    const socket = connect(path);
    let text = '';
    socket.setEncoding('utf8');
    socket.on('connect', () => socket.write(`{"execute":"qmp_capabilities"}\n${JSON.stringify(command)}\n`));
    socket.on('data', chunk => {
      text += chunk;
      const refusal = text.match(/\{"error".*/)?.[0];
      if (refusal) socket.destroy(new Error(`QEMU refused ${command.execute}: ${refusal}`));
      else if ((text.match(/"return"/g) ?? []).length >= 2) socket.end();
    });
    socket.on('close', () => resolve());
    socket.on('error', reject);
  });
}
