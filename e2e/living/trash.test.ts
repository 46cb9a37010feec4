/** The book's `teardown` and `kfs-trash` on real directories. Ceph is a stand-in, whose images are files. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { onMachine, steps } from './machine.ts';

/** A directory's size is its number of entries here, and an image's is 4 MiB. */
const MACHINE = String.raw`
mkdir -p /var/lib/shared/volumes images
stand_in rbd 'cd /run/test/images; name=$(grep -o "block/[^ ]*" <<< "$*" | tail -1 | cut -d/ -f2); case "$*" in
  *"trash ls"*) echo [] ;;
  ls*) ls | jq -Rn "[inputs]" ;;
  info*) jq -n --arg name "$name" "{ block_name_prefix: \$name, object_size: 4194304 }" ;;
  rename*) mv "$(basename "$2")" "$name" ;;
  rm*) test ! -s "$name" && rm "$name" ;;
esac'
stand_in rados 'ls /run/test/images | sed s/$/.0/'
stand_in ceph 'jq -n --argjson free "$(cat /run/test/free)" "{ pools: [
  { name: \"block\", stats: { max_avail: (\$free * 1048576), stored: ((100 - \$free) * 1048576) } }] }"'
stand_in curl 'exit 7'
stand_in kubectl 'sed -n "/teardown: |/,/helperPod/p" | sed "1d; \$d" > /run/test/teardown'
${steps('storage-config', 'storage-trash-command', 'storage-trash-status')}
sed -i 's/os.getxattr(place, "ceph.dir.rbytes")/len(os.listdir(place))/; s/forever(60, alone()(purge))/alone()(purge)()/' \
  /usr/local/sbin/kfs-trash
mkdir -p /run/etc/ceph /run/etc/etcd; touch /run/etc/ceph/ceph.client.admin.keyring /run/etc/etcd/client.env
ago() { date --date="$1 hours ago" +%s; }
left() { kfs-trash list | jq -r '[.volumes[].name] | join(" ")'; }
purge() { echo "$1" > free; kfs-trash serve >&2; left; }
status() { sh -eu /run/etc/kfs/cluster.d/trash.sh 2>&1 && echo ok || echo BAD; }
`;

const inCluster = (script: string) => onMachine(`${MACHINE}\n${script}`);

test('a deleted directory or image comes back, also if that is repeated', async () => {
  const seen = await inCluster(`export VOL_DIR=/var/lib/shared/volumes/pvc-1_home_files
mkdir "$VOL_DIR"; echo monday > "$VOL_DIR/day"; touch "images/trash.$(ago 1).volume.a"
mkdir toolbox; ln -s /bin/{mkdir,mv,date} toolbox
for _ in 1 2; do PATH=$PWD/toolbox /bin/sh teardown; done; test ! -e "$VOL_DIR"; purge 50
for name in volume.a volume.a pvc-1_home_files pvc-1_home_files; do kfs-trash restore "$name"; done
cat "$VOL_DIR/day"; ls images; kfs-trash restore volume.b 2>&1 || echo refused`);
  assert.deepEqual(seen, [
    'volume.a pvc-1_home_files',
    'monday',
    'volume.a',
    "volume.b isn't in the trash",
    'refused',
  ]);
});

test('volumes go after seven days, and the oldest go early, but only as many as Ceph needs', async () => {
  const seen =
    await inCluster(`touch images/{volume.live,trash.$(ago 169).volume.a,trash.$(ago 167).volume.b,trash.$(ago 2).volume.d,trash.$(ago 1).volume.e}
mkdir -p /var/lib/shared/volumes/{live,.trash/trash.$(ago 3).c/folder}
purge 25; status; purge 22; purge 22; purge 0; ls images /var/lib/shared/volumes | xargs`);
  assert.deepEqual(seen, [
    ...['volume.b c volume.d volume.e', '12 MiB in 4 deleted volumes', 'ok'],
    ...['c volume.d volume.e', 'volume.e', ''],
    '/var/lib/shared/volumes: live images: volume.live',
  ]);
});

test("a volume that can't be erased holds up no other, and fails the test; a half-erased one never comes back", async () => {
  const seen =
    await inCluster(`echo mapped > "images/trash.$(ago 200).volume.a"; touch "images/trash.$(ago 170).volume.b"
mkdir -p /var/lib/shared/volumes/.trash/trash.0.c/folder
kfs-trash restore c 2>&1 || true; purge 50; status`);
  assert.deepEqual(seen, [
    "c isn't in the trash",
    'volume.a',
    '4 MiB in 1 deleted volumes, some of them overdue',
    'BAD',
  ]);
});
