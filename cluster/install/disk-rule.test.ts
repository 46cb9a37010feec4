/** Random machines go through the real report, the plan, zero touch, and the installer's own tests of a disk. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { execaSync } from 'execa';
import { KfsError } from '../../base/errors.ts';
import { seeded } from '../../base/testing/seeded.ts';
import { type GivenMachine, type MachineReport, machineFromReport, parseReport } from '../plan/report.ts';
import { chooseUnattended } from './welcome/disks.ts';

const MODULE = join(import.meta.dirname, '../../software/os-image/dracut/35kfs');
const GIB = 2 ** 30;
const SIZES = [...[8, 16, 28, 40].flatMap(gib => [gib * GIB - 4096, gib * GIB]), 256e9, 2e12];

const { oneOf } = seeded(7);

/** As `kfs-report.sh` collects them. */
function randomFacts(): string {
  const disks = Array.from({ length: oneOf(1, 1, 2, 2, 3, 4) }, (_, index) => {
    const device = {
      ...{ size: oneOf(...SIZES), 'log-sec': oneOf(512, 512, 512, 4096), rota: oneOf(false, false, true) },
      ...{ rm: false, tran: oneOf('nvme', 'sata', 'sata', 'sas', 'usb') },
    };
    return {
      path: `/dev/disk/by-serial/S${index}`,
      empty: oneOf('yes', 'yes', 'yes', ''),
      smart: JSON.stringify({ smart_status: { passed: oneOf(true, true, true, null, null, false) } }),
      lsblk: JSON.stringify({ blockdevices: [device] }),
    };
  });
  const cards = JSON.stringify([{ mac: '52:54:00:00:00:01', link: '1', speed: '1000' }]);
  const rest = { memory: '8000000', clock: '', made: '', log: '', controllers: '[]' };
  return JSON.stringify({ ...rest, cards, disks: JSON.stringify(disks) });
}

const reports = execaSync('jq', ['-c', '-L', MODULE, 'include "kfs-report"; report'], {
  input: Array.from({ length: 400 }, randomFacts).join('\n'),
}).stdout.split('\n');

const serials = (disks: MachineReport['disks']) => disks.map(({ path }) => path.split('/').at(-1)).join('+');

function planned(report: MachineReport, erase: string, given: GivenMachine = {}): GivenMachine | undefined {
  try {
    return machineFromReport(report, erase, given);
  } catch (error) {
    if (error instanceof KfsError) return undefined;
    throw error;
  }
}

/** Runs the installer from its first look at the disk to its first write. A case is: bytes, sector, empty, osd, erase. */
function installerSays(cases: string[]): string[] {
  const installer = readFileSync(join(MODULE, 'kfs-install.sh'), 'utf8');
  const tests = /^bytes=[\s\S]*?^ {2}forget_disk .*\nfi$/m.exec(installer)![0];
  const script = `. ./kfs-disk.sh; folder=$(mktemp -d); trap 'rm -r "$folder"' EXIT
    machine=n1 size=$((3331 << 20)) disk=$folder/disk config=$folder/config
    echo '{"storage": {"disks": [{"partitions": [{"sizeMiB": 8192}, {"sizeMiB": 0}]}]}}' >"$config"
    say() { :; }; fail() { echo "\${1%%$'\\n'*}"; exit; }; lsblk() { :; }; has_mark() { false; }
    value_of() { local name=job_$1; echo "\${!name}"; }
    blockdev() { if [[ $1 == --getss ]]; then echo "$sector"; else echo "$capacity"; fi; }
    while read -r capacity sector empty job_osd job_erase; do
      if $empty; then :; else echo photos; fi >"$disk"; truncate --size=1M "$disk"
      (${tests}
      echo accepted)
    done`;
  const env = { PATH: `${process.env.PATH}:/usr/sbin:/sbin` };
  return execaSync('bash', ['-euc', script], {
    cwd: MODULE,
    env,
    input: `${cases.join('\n')}\n`,
  }).stdout.split('\n');
}

test('whatever the plan accepts, the installer accepts', () => {
  const cases = new Set<string>();
  for (const report of reports.map(text => parseReport(text))) {
    const { path } = oneOf(...report.disks);
    const wishes = [{}, { data: ['system'] }, { data: [path] }, { disk: path, data: oneOf([], ['system']) }];
    for (const given of wishes) {
      const confirmed = report.disks.filter(({ empty }) => !empty && oneOf(true, false));
      const machine = planned(report, serials(confirmed), given);
      if (!machine) continue;
      const { size, sector, empty } = report.disks.find(disk => disk.path === machine.disk)!;
      const job = [machine.data!.includes('system'), machine.contents === 'erase'].map(is =>
        is ? 'yes' : 'no',
      );
      cases.add([size, sector, empty, ...job].join(' '));
      assert.ok(!machine.data!.includes(machine.disk!));
    }
  }
  assert.ok(cases.size >= 20, `only ${cases.size} kinds of disks`);
  const said = installerSays([...cases]);
  assert.deepEqual(
    [...cases].map((each, index) => `${each}: ${said[index]}`),
    [...cases].map(each => `${each}: accepted`),
  );
});

test('the installer refuses each kind of unusable disk', () => {
  const cases = [
    `${10 * GIB} 512 true no no`,
    `${64 * GIB} 4096 true no no`,
    `${40 * GIB - 512} 512 true yes no`,
  ];
  assert.match(
    installerSays([...cases, `${64 * GIB} 512 false no no`]).join('\n'),
    /too small for the image.*\n.*sectors of 4096.*\n.*too small for both.*\n.*isn't empty/,
  );
});

test('the report finds too little room exactly if the plan does', () => {
  for (const text of reports) {
    const report = parseReport(text);
    const problems = (JSON.parse(text).problems as { what: string }[]).map(({ what }) => what).join('\n');
    const machine = planned(report, serials(report.disks));
    if (!machine) assert.match(problems, /large enough|SMART|removable|sectors/, text);
    else {
      const isTight =
        machine.data!.length === 0 || machine.notes!.some(note => note.includes('upgrade --os'));
      assert.equal(/large enough|no room|too small/.test(problems), isTight, text);
    }
  }
});

test('zero touch chooses as the plan does, whatever the order of the disks', () => {
  for (const report of reports.map(text => parseReport(text))) {
    const machine = report.disks.every(({ empty }) => empty) ? planned(report, '') : undefined;
    const chosen = chooseUnattended(report.disks.toReversed());
    const disks = typeof chosen === 'string' ? undefined : [chosen.disk, chosen.data];
    assert.deepEqual(disks, machine && [machine.disk, machine.data]);
    for (const { path, removable, smart } of report.disks)
      if (removable || smart === 'failing') assert.ok(!disks?.flat().includes(path));
  }
});
