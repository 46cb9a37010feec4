import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { parseMachine } from './answers.ts';
import { machineFromReport, parseReport, readReport } from './report.ts';

/** Written by the stick, on the lab's office PC. */
const FILE = join(import.meta.dirname, 'testing/office-pc.json');
const office = readReport(FILE);
const windows = office.disks[0]!;
const mac = '52:54:00:77:00:11';
const blank = { ...windows, path: '/dev/disk/by-serial/NEW', size: 100 * 2 ** 30, empty: true };
const having = (...disks: (typeof windows)[]) => ({ ...office, disks });

test('a disk with Windows gets into the plan only by its whole serial number', () => {
  assert.deepEqual(parseMachine(`report=${FILE},erase=OFFICE0-n1`), {
    mac,
    disk: windows.path,
    data: ['system'],
    contents: 'erase',
    notes: [`${windows.path} is the only disk that can hold the system`],
  });
  for (const more of ['', ',contents=erase', `,disk=/dev/sda,data=${windows.path}`])
    assert.throws(() => parseMachine(`report=${FILE}${more}`), /isn't empty: OFFICE0-n1 \(42 GiB.*Microsoft/);
  for (const serial of ['OFFICE0', 'yes'])
    assert.throws(() => machineFromReport(office, serial), /no disk with the serial number/);
  assert.throws(() => parseMachine('erase=OFFICE0-n1'), /has no report/);
  assert.throws(() => machineFromReport(having({ ...windows, path: '/dev/sda' })), {
    next: /no serial number/,
  });
});

test('a used disk does not get in under another name', () => {
  assert.throws(
    () => machineFromReport(having(windows, blank), '', { data: ['/dev/disk/by-id/nvme-OFFICE0-n1'] }),
    /has no disk \/dev\/disk\/by-id/,
  );
});

test('beside an empty disk, a used one is left alone unless it is confirmed', () => {
  const { notes, ...machine } = machineFromReport(having(windows, blank));
  assert.deepEqual(machine, { mac, disk: blank.path, data: ['system'] });
  assert.equal(notes!.at(-1), `${windows.path} stays unused, because it isn't empty`);
  assert.deepEqual(machineFromReport(having(windows, blank), ' OFFICE0-n1 ').data, [blank.path]);
  assert.deepEqual(machineFromReport(having(blank), '', { roles: ['node'] }).data, []);
});

test('neither a failing disk nor a removable one is proposed', () => {
  for (const fault of [{ smart: 'failing' as const }, { removable: true }])
    assert.throws(() => machineFromReport(having({ ...blank, ...fault })), /can't be installed/);
});

test('a disk that the installer would refuse is refused, also if the reader names it', () => {
  const small = having({ ...blank, size: 32 * 2 ** 30 });
  for (const given of [{}, { disk: blank.path }])
    assert.throws(
      () => machineFromReport(small, '', { ...given, data: ['system'] }),
      /32 GiB, but .* needs 40 GiB/,
    );
  const named = { disk: blank.path, data: [] };
  assert.throws(() => machineFromReport(having({ ...blank, sector: 4096 }), '', named), /sectors of 4096/);
  assert.match(
    machineFromReport(having({ ...blank, removable: true }), '', named).notes![0]!,
    /warning: .* on USB/,
  );
  assert.throws(
    () => machineFromReport(having({ ...windows, size: 8e9 })),
    /needs 16 GiB/,
    "erasing wouldn't help",
  );
});

test('the card is the one with the cable', () => {
  const second = (link: boolean) => ({
    ...having(blank),
    cards: [{ mac: '02:54:00:77:00:11', link }, ...office.cards],
  });
  assert.equal(machineFromReport(second(false)).mac, mac);
  assert.throws(() => machineFromReport(second(true)), /several network cards/);
  assert.equal(machineFromReport(second(true), '', { mac }).mac, mac);
});

test('a report survives an editor of Windows, and another file is refused', () => {
  const text = readFileSync(FILE, 'utf8');
  assert.deepEqual(parseReport(`\ufeff${text.replaceAll('\n', '\r\n')}`), office);
  assert.throws(() => parseReport(text.slice(0, 200)), /isn't a machine's report/);
  assert.throws(() => parseReport(text.replace(windows.path, '/dev/$(id)')), /disks.0.path/);
  assert.throws(() => readReport(import.meta.dirname), /isn't a machine's report/);
  assert.throws(() => readReport(`${FILE}.gone`), /can't be read/);
});
