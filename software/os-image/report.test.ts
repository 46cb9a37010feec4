import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';
import { execaSync } from 'execa';

const MODULE = join(import.meta.dirname, 'dracut/35kfs');
const CARD = { mac: '52:54:00:00:00:01', driver: 'e1000e', link: '1', speed: '1000' };
const SSD = { size: 256 * 2 ** 30, 'log-sec': 512, rota: false, rm: false, tran: 'nvme', model: 'Disk' };
const PORT = '/dev/disk/by-path/pci-0000:00:17.0-ata-1.0';

const disk = (lsblk = {}, more = {}) => ({
  path: '/dev/disk/by-serial/S1',
  empty: 'yes',
  smart: '{"smart_status":{"passed":true}}',
  lsblk: JSON.stringify({ blockdevices: [{ ...SSD, ...lsblk }] }),
  ...more,
});

function screen(changes: object): string {
  const facts = Object.entries({
    ...{ model: 'A PC', memory: '8000000', uefi: '64', clock: '1800000600', made: '1800000000' },
    ...{ log: 'secureboot: Secure boot enabled', cards: [CARD], disks: [disk()], controllers: [] },
    ...changes,
  }).map(([key, value]) => [key, typeof value === 'string' ? value : JSON.stringify(value)]);
  const input = JSON.stringify(Object.fromEntries(facts));
  return execaSync('jq', ['-r', '-L', MODULE, 'include "kfs-report"; report | text'], { input }).stdout;
}

test('a sound machine has no problem, and what is unknown says so', () => {
  assert.match(
    screen({}),
    /UEFI, Secure Boot on.*e1000e, 1000 Mbit.*256 GiB, SMART good, empty.*No problem/s,
  );
  const silent = {
    clock: '',
    made: '',
    uefi: '',
    log: '',
    cards: [{ ...CARD, speed: '' }],
    disks: [disk({}, { smart: '' })],
  };
  assert.match(screen(silent), /BIOS, Secure Boot off, clock unknown.*e1000e, link.*SMART unknown/s);
});

test("a disk without a serial number can't be confirmed for erasing", () => {
  for (const path of ['/dev/sda', PORT])
    assert.match(screen({ disks: [disk({}, { empty: '', path })] }), /unknown contents.*empty it yourself/s);
});

test('each problem comes alone, and with its fix', () => {
  const cases: [object, RegExp][] = [
    [{ memory: '2000000' }, /at least 4 GiB/],
    [{ cards: [] }, /no wired network card/],
    [{ cards: [{ ...CARD, link: '0' }] }, /plug in the cable/],
    [{ cards: [{ ...CARD, speed: '100' }] }, /another cable/],
    [{ disks: [] }, /there is no disk/],
    [{ disks: [disk({}, { smart: '{"smart_status":{"passed":false}}' })] }, /replace it/],
    [{ disks: [disk({ tran: 'usb' })] }, /built-in disk/],
    [{ disks: [disk({ rota: true })] }, /etcd waits/],
    [{ disks: [disk({ 'log-sec': 4096 })] }, /only as a data disk/],
    [{ disks: [disk({ children: [{ fstype: 'BitLocker' }] }, { empty: '' })] }, /BitLocker.*erase=S1/s],
    [{ disks: [disk({}, { path: '/dev/sda' })] }, /can change at each boot/],
    [{ disks: [disk({}, { path: PORT })] }, /leave the disk at this port/],
    [{ disks: [disk({ size: 16e9 })] }, /no disk is large enough/],
    [{ disks: [disk({ size: 32 * 2 ** 30 })] }, /no room for Ceph.*40 GiB/s],
    [{ disks: [disk({ size: 24e9 }), disk({ size: 16e9 })] }, /too small for OS upgrades.*28 GiB/s],
    [{ log: 'ahci: Found 1 remapped NVMe devices.' }, /AHCI/],
    [{ controllers: [{ id: '0x1000:0x0060', class: '0x010400', driver: 'megaraid_sas' }] }, /HBA mode/],
    [{ controllers: [{ id: '0x10ec:0x8127', class: '0x020000', driver: '' }] }, /10ec:8127 has no driver/],
    [{ log: 'ice 0000:01:00.0: firmware: failed to load intel/ice/ddp/ice.pkg (-2)' }, /ice.pkg is missing/],
    [{ clock: '1300000000' }, /battery/],
  ];
  for (const [facts, expected] of cases) {
    const text = screen(facts);
    assert.match(text, expected);
    assert.equal(text.match(/^! .*\n {2}-> ./gm)?.length, 1, text);
  }
});
