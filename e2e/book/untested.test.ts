/** The machines' tests don't pass for something that they couldn't look at. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { onMachine, steps } from '../living/machine.ts';

const disk = (name: string, more = {}) => ({
  path: `/dev/${name}`,
  type: 'disk',
  size: 1e9,
  ro: false,
  vendor: null,
  model: null,
  serial: `S ${name}`,
  ...more,
});

/** The last letter of a disk's name, or its number behind the controller, says what smartctl finds. */
const SMARTCTL = `case $* in
  --scan) printf '%s\\n' '/dev/sda -d scsi # a disk' "$RAID" ;;
  *sda | *,0*) echo 'SMART overall-health self-assessment test result: PASSED' ;;
  *sdb) echo 'SMART Health Status: OK' ;;
  *sdc) echo 'Device is in STANDBY mode, exit(3)'; exit 3 ;;
  *sdd | *,1*) echo 'SMART overall-health self-assessment test result: FAILED!'; exit 8 ;;
  *sde) echo 'SMART support is: Unavailable' ;;
  *) exit 2 ;;
esac`;

const smart = (blockdevices: object[], { RAID = '', WITHOUT = '' } = {}) =>
  onMachine(
    `${steps('alerts-smart')}
stand_in lsblk 'printf %s "$DISKS"'; stand_in smartctl "$SMARTCTL"
mkdir /run/etc/kfs/alerts; echo "$WITHOUT" > /run/etc/kfs/alerts/without-smart
sh -eu /run/etc/kfs/status.d/smart.sh > said || echo BAD; tail -n 1 said`,
    { DISKS: JSON.stringify({ blockdevices }), SMARTCTL, RAID, WITHOUT },
  );

test("sleeping and virtual disks, and an empty card reader, don't fail the test of SMART", async () => {
  const others = [disk('rbd0'), disk('ubda'), disk('sdx', { vendor: 'QEMU' }), disk('sdy', { size: 0 })];
  const seen = await smart([disk('sda'), disk('sdb'), disk('sdc'), ...others]);
  assert.deepEqual(seen, ['disks that report good health: 2']);
});

test("a disk that can't be read fails it, unless the reader has named it", async () => {
  const disks = [disk('sde'), disk('nvme0n1', { serial: null })];
  assert.deepEqual(await smart(disks), [
    'BAD',
    'disks that report nothing: S_sde /dev/nvme0n1; disks that report good health: 0',
  ]);
  assert.deepEqual(await smart(disks, { WITHOUT: 'S_sde\n/dev/nvme0n1' }), [
    'disks that report good health: 0',
  ]);
});

test('a disk that expects to fail is named, even behind RAID, and even if the reader has named it', async () => {
  const RAID = [0, 1].map(slot => `/dev/bus/0 -d megaraid,${slot} # a disk`).join('\n');
  assert.deepEqual(await smart([disk('sdd')], { RAID, WITHOUT: 'S_sdd' }), [
    'BAD',
    'disks that expect to fail: /dev/sdd:auto /dev/bus/0:megaraid,1; disks that report good health: 1',
  ]);
});

test('packages fail their test after 60 days, and without a date, the installation counts', async () => {
  const seen = await onMachine(
    `${steps('alerts-updates')}
sed -i 's|/usr/lib/kfs/||' /run/etc/kfs/cluster.d/updates.sh
try() { sh -eu /run/etc/kfs/cluster.d/updates.sh || echo BAD; }
touch --date='-200 days' /run/etc/machine-id; try
touch --date='-3 days' /run/etc/kfs-image; try
for days in 60 61; do date --date="-$days days" +%F > packages.date; try; done`,
    { TZ: 'UTC' },
  );
  const age = (days: number) => `the last security updates are ${days} days old`;
  assert.deepEqual(seen, [age(200), 'BAD', age(3), age(60), age(61), 'BAD']);
});
