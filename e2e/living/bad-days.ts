/** Slow: backups, restores, and alerts while something is broken, with real restic and Ceph on one machine. */

import { lacking } from '../book/trial.ts';
import type { Suite } from '../harness/suite.ts';
import { DAMAGE } from './damage.ts';
import { repositoryOf, takeBackup } from './restored.ts';
import { replaceAllKeys, replaceLoginKey } from './theft.ts';
import { type TestCluster, type Trials, tryInOrder } from './trials.ts';

const TRIALS: Trials = {
  'one machine runs the examples': cluster => cluster.begin(),
  'it takes a backup': takeBackup,
  'a pod finds no node, and an empty volume of 4 TiB neither holds up a backup nor leaves anything behind':
    largeClaim,
  "a volume that can't be read is marked in the repository": unreadableVolume,
  'a file that was overwritten just before the snapshot is saved with its new data': lateWrite,
  'a claim comes back from a full target': fullTarget,
  'a restore says that it waits for the target, and SIGTERM ends it': silentTarget,
  'a damaged pack costs one file, and stays reported': damagedPack,
  'a read-only volume and the waiting pod cause one message each': messages,
  'the old login key opens nothing': replaceLoginKey,
  'after a restore with new keys, no old key opens anything': replaceAllKeys,
};

export const badDaysSuite: Suite = {
  name: 'bad-days',
  scope: 'full',
  minutes: 80,
  about: 'an unreadable volume, a full target, a damaged pack, a pod that waits, and a restore with new keys',
  run: tryInOrder('bad-days', () => TRIALS),
};

const LEDGER = `image=$(kubectl get pv -o json | jq -r '.items[].spec | select(.claimRef.name == "data-ledger-0").csi.volumeHandle // empty')`;

async function largeClaim(cluster: TestCluster): Promise<string[]> {
  await cluster.steps('run', '--from', 'restore-claims', '--to', 'restore-claim-command');
  await cluster.steps('run', '--from', 'alerts-access', '--to', 'alerts-await');
  const said = await cluster.shell(`kubectl apply -n book -f - <<EOF
---
{ apiVersion: v1, kind: Pod, metadata: { name: waiting }, spec: { nodeSelector: { no-such: label },
  securityContext: { runAsNonRoot: true, seccompProfile: { type: RuntimeDefault } },
  containers: [{ name: a, image: "registry.$KFS_DOMAIN:5000/pause:1.0.0",
    securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } } }] } }
EOF
backup-machine rbd create block/volume.large --size=4T --image-feature=layering,deep-flatten
timeout 10m kfs backup now
echo "left: [$(backup-machine sh -c 'rbd ls block | grep backup; rbd snap ls --all block/volume.large')]"
backup-machine rbd trash move block/volume.large --expires-at="1 year"`);
  return lacking(said, /reading .* as \/block\/volume\.large/, /left: \[\]/);
}

/** Ceph doesn't apply its limit to an image without snapshots. */
async function unreadableVolume(cluster: TestCluster): Promise<string[]> {
  const said = await cluster.shell(`${LEDGER}
backup-machine rbd snap create "block/$image@first"
backup-machine rbd snap limit set --limit 1 "block/$image"
fails kfs backup now
backup-machine rbd snap limit clear "block/$image"
backup-machine rbd snap rm "block/$image@first"
kfs backup list; kfs backup claims
fails kfs restore claim book/data-ledger-0 --dry-run
fails kfs --state "$KFS_STATE/none" restore workstation '${repositoryOf(cluster.paths)}' \\
  --dry-run --backup-passphrase-file="$KFS_PKI/restic/passphrase"
kfs backup now`);
  return lacking(
    said,
    /(iB|bytes) +NO/,
    /data-ledger-0 +block .* NO/,
    /couldn't be read then/,
    /newest complete one is/,
  );
}

/** `fdatasync` writes a file's data, and its times wait for the journal. So only the busy file looks changed. */
async function lateWrite(cluster: TestCluster): Promise<string[]> {
  const said = await cluster.shell(`backup-machine sh -ec '
  rbd create block/volume.late --size=32 --image-feature=layering,deep-flatten
  device=$(rbd device map block/volume.late)
  mkfs.ext4 -q "$device"
  mount --mkdir --options=commit=600 "$device" /run/late
  cd /run/late; echo old | tee idle > busy; sync --file-system .'
kfs backup now
backup-machine sh -ec 'cd /run/late; touch busy; sync --file-system .
  for file in idle busy; do echo new | dd of=$file conv=notrunc,fdatasync; done'
kfs backup now
backup-machine sh -ec 'umount /run/late; rbd device unmap block/volume.late; rbd rm block/volume.late'
saved() { backup-machine kfs-restic dump --no-lock --tag=cluster latest "/block/volume.late/$1"; }
echo "restored: $(saved idle) $(saved busy)"`);
  return lacking(said, /restored: new new/);
}

async function fullTarget(cluster: TestCluster): Promise<string[]> {
  const said = await cluster.shell(`kfs lab backups full
kfs restore claim book/data-ledger-0
kfs lab backups on
kubectl delete pvc -n book data-ledger-0-restored`);
  return lacking(said, /restored book\/data-ledger-0 as/);
}

async function silentTarget(cluster: TestCluster): Promise<string[]> {
  const said = await cluster.shell(`kfs lab backups off
timeout --preserve-status --kill-after=20 40 kfs restore claim book/desk || echo "status $?"
kfs lab backups on`);
  return lacking(said, /waiting up to \d+ seconds for the backups' target/, /status 130/);
}

/** The damage stays for the last trial. */
async function damagedPack(cluster: TestCluster): Promise<string[]> {
  const said = await cluster.shell(`${DAMAGE}
kfs-restic() { backup-machine kfs-restic "$@" < /dev/null; }
kubectl exec -n book deployment/writer -- sh -c 'echo a photo > /desk/photo; sync'
kfs backup now
damage '${repositoryOf(cluster.paths)}' 'a photo'
fails kfs backup check --all
kfs backup now
fails kfs health
fails kfs restore claim book/desk
backup-machine sh -c 'cat /var/lib/shared/volumes/*restore-*/mine'
kubectl delete pvc -n book desk-restored`);
  return lacking(
    said,
    /backup fails: the repository is damaged/,
    /lost: \S+\/photo/,
    /except for/,
    /kept from the first/,
  );
}

async function messages(cluster: TestCluster): Promise<string[]> {
  const said = await cluster.shell(`${LEDGER}
device=$(backup-machine rbd device list | awk -v image="$image" '$0 ~ " " image { print $NF }')
backup-machine sh -c "echo drill > /sys/fs/ext4/$(basename "$device")/trigger_fs_error"
await-alerts 0 BAD volumes
kubectl scale -n book statefulset/ledger --replicas=0
await-alerts 0 well volumes
kubectl scale -n book statefulset/ledger --replicas=1
timeout 20m sh -c 'until kfs lab messages | grep book/waiting; do sleep 15; done'
await-alerts 0 BAD pods
fails kfs health
kubectl delete pod -n book waiting`);
  return lacking(said, /pods fails: .*not ready for 15 minutes: book\/waiting/);
}
