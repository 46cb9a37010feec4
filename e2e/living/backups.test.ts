/** The book's programs for backups, with the real restic and its server. Ceph, etcd, and the API are stand-ins. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { proposePlan } from '../../lab/spec.ts';
import { CHECKOUT } from '../../runner/state.ts';
import { builtFile } from '../../software/built-file.ts';
import { DAMAGE } from './damage.ts';
import { checks, onMachine, steps } from './machine.ts';

const TARGET = 'rest:http://127.0.0.1:8000/lab';

const volume = (name: string, spec: object) => ({
  metadata: { name },
  spec: { capacity: { storage: '8Mi' }, volumeMode: 'Filesystem', ...spec },
});
const claim = (name: string, volumeName?: string) => ({
  metadata: { namespace: 'home', name },
  spec: { volumeName },
});

/** Ceph's Python modules, over the files in `images`. An image's data is in the objects that the file `objects` lists. */
const LIBRBD = `import contextlib, os, types
class ImageNotFound(Exception): pass
class Image(contextlib.nullcontext):
    def __init__(self, pool, name=None, image_id=None, read_only=False):
        self.enter_result, self.name = self, name or image_id
    def block_name_prefix(self): return "rbd_data." + self.name
    def stripe_count(self): return 1
    def data_pool_id(self): return 1
    def stat(self): return {"obj_size": 4 << 20}
    def size(self): return os.path.getsize("/run/test/images/" + self.name)
    def read(self, offset, length): return os.pread(os.open("/run/test/images/" + self.name, 0), length, offset)
    def parent_id(self):
        if self.name == "snapshot": raise ImageNotFound
        return self.name.removeprefix("backup.") if self.name.startswith("backup.") else "snapshot"
def Rados(conffile):
    return contextlib.nullcontext(types.SimpleNamespace(open_ioctx=contextlib.nullcontext, pool_reverse_lookup=str))`;

/** An API server that accepts only the certificate in backup.crt, and hangs on its first request. */
const HANGING_API = `const [key, cert] = ['key', 'crt'].map(end => fs.readFileSync('backup.' + end));
let requests = 0;
https.createServer({ key, cert, ca: cert, requestCert: true }, ({ url }, response) => {
  if (requests++ > 0) response.end(url.endsWith('claims') ? process.env.CLAIMS : process.env.VOLUMES);
}).listen(6443, '127.0.0.1');`;

const ENV = {
  LIBRBD,
  HANGING_API,
  PYTHONPATH: '/run/test',
  RESTIC: await builtFile('restic'),
  SERVER: await builtFile('rest-server'),
  NODE: process.execPath,
  CHECKOUT,
  KFS_BACKUP_TARGET: TARGET,
  KFS_BACKUP_HOUR: '3',
  KFS_BACKUP_DELETABLE: 'false',
  KFS_CLUSTER: 'lab',
  KFS_MACHINE: 'n1',
  KFS_API_NAME: 'localhost',
  PLAN: `${proposePlan(1, 'uml', 'no-ssh')}backup: { target: '${TARGET}' }`,
  VOLUMES: JSON.stringify({
    items: [
      volume('a', { storageClassName: 'shared', hostPath: { path: '/var/lib/shared/volumes/a' } }),
      volume('b', {
        storageClassName: 'block',
        volumeMode: 'Block',
        csi: { driver: 'rbd.csi.kfs', volumeHandle: 'volume.b' },
      }),
      volume('c', { nfs: {} }),
      volume('d', { csi: { driver: 'other', volumeHandle: 'volume.b' } }),
    ],
  }),
  CLAIMS: JSON.stringify({
    items: [claim('files', 'a'), claim('raw', 'b'), claim('nas', 'c'), claim('pending')],
  }),
};

const CLUSTER = String.raw`
${steps('backup-restic', 'backup-append-only', 'backup-raw', 'backup-tree', 'backup-check', 'backup-unit', 'backup-status', 'backup-unsaved')}
sed -i 's/remote 45/remote "$(cat \/run\/test\/limit)"/' /usr/local/sbin/kfs-backup
echo 120 > limit
ln -s "$RESTIC" /usr/local/bin/restic
mkdir -p /run/etc/{ceph,kfs/restic} /var/lib/{etcd-snapshots,shared/{.snap,backup,kfs,trash,volumes/{.trash,a/old}}} images
echo sealed > /var/lib/shared/backup/keys.pem
touch /run/etc/ceph/ceph.client.admin.keyring
echo secret > /run/etc/kfs/restic/passphrase
printf '\xef\xbb\xbfme:a:b c\r\n' > /run/etc/kfs/restic/login
echo "me:{SHA}$(printf 'a:b c' | openssl sha1 -binary | base64)" > users
echo monday | tee /var/lib/shared/{volumes/{a/{day,'old/é *'},.trash/day},{kfs,trash}/day} > images/volume.b

stand_in ceph 'test "$4" != dm-crypt/ || exec echo keys; cd /run/test; touch note damage; file=note; test "$4" = kfs/backup || file=damage; case $3 in
  set | rm) printf %s "$5" > "$file" ;;
  dump) jq -n --rawfile a note --rawfile b damage "{\"kfs/backup\": \$a, \"kfs/backup-damage\": \$b} | map_values(select(length > 0))" ;; esac'
stand_in kube-apiserver 'echo Kubernetes v1.37.3'
stand_in etcd 'echo etcd Version: 3.7.4'
stand_in rbd 'cd /run/test/images; name() { basename "$1" @backup; }; case "$1 $2" in
  "ls block") ls ;;
  "ls --long") ls | jq -R "{image: .}" | jq -s . ;;
  "device list") echo [] ;;
  clone*) cp "$(name "$2")" "$(name "$3")" ;;
  rm*) rm "$(name "$3")" ;; esac'
echo "$LIBRBD" | tee rados.py > rbd.py
echo rbd_data.volume.b.0000000000000000 > objects; stand_in rados 'cat /run/test/objects'
stand_in mkdir '/bin/mkdir "$@"; [[ $1 != */.snap/* ]] || cp -a /var/lib/shared/* "$1"'
stand_in rmdir 'rm -r "$1"'
stand_in kfs-etcdctl 'test ! -e /run/test/down && { test "$3" != save || echo etcd > "$4"; }'
stand_in etcdutl true
stand_in curl '[[ $* != *DELETE* ]] || exec /usr/bin/curl "$@"
  test ! -e /run/test/down && case "$*" in *claims) echo "$CLAIMS" ;; *) echo "$VOLUMES" ;; esac'

stop_server() { kill "$server" 2> /dev/null && wait "$server" || true; }
serve() {
  stop_server
  "$SERVER" --append-only --htpasswd-file=users --path=target --listen=127.0.0.1:8000 "$@" > /dev/null 2>&1 &
  server=$!
  await_port 8000
}
hourly() { unshare --mount kfs-backup >&2 || true; }
now() { touch /run/kfs-backup.now; hourly; }
count() { kfs-restic snapshots --no-lock --tag=cluster --json | jq length; }
status() { if said=$(sh -eu /run/etc/kfs/status.d/backup.sh 2>&1); then echo "ok $said"; else echo "BAD $(tail -n 1 <<< "$said")"; fi; }
newest() { kfs-restic snapshots --no-lock --tag=cluster --json | jq -r '.[-1].short_id'; }
renote() { jq -cj "$1" note > note.new; mv note.new note; }
serve
kfs-restic init >&2
kfs-restic --envelope init >&2
kfs-restic --envelope backup --stdin --stdin-filename=passphrase.pem <<< sealed >&2
`;

const inCluster = (script: string) => onMachine(`${CLUSTER}\n${script}`, ENV);

const WORKSTATION = `mkdir -p state/bin; echo "$PLAN" > state/cluster.yaml; ln -s /usr/bin/env state/bin/backup-machine
kfs() { "$NODE" "$CHECKOUT/cli/main.ts" --state state "$@"; }
refused() { kfs --json "$@" | jq -r '.error.message | gsub("[0-9a-f]{8}"; "ID")'; }`;

/** The claim `home/nas` is of a kind that no backup has. */
const WAIVE = `CLAIMS=$(jq '.items[2].metadata.annotations["kfs/backup"] = "no"' <<< "$CLAIMS")`;

const WELL = 'ok 0 MiB, 0 hours old';

test('a backup is taken once a day, by one machine, and has everything but the unsealed keys and the trash', async () => {
  const seen = await inCluster(`status
flock /var/lib/shared/backup/lock kfs-backup; count
hourly; count; status
renote '.time = (now | floor)'; hourly; count
renote '.time -= 86400'; hourly; count
kfs-restic ls --tag=cluster latest --json | jq -r 'select(.type == "file").path'
ls images /var/lib/shared/.snap | xargs`);
  assert.deepEqual(seen, [
    'BAD there is no backup yet',
    ...['0', '1', WELL, '1', '2'],
    '/block/volume.b',
    '/claims.json',
    '/disk-keys.json',
    '/etcd.db',
    '/shared/backup/claims.json',
    '/shared/backup/keys.pem',
    '/shared/backup/lock',
    '/shared/volumes/a/day',
    '/shared/volumes/a/old/é *',
    '/var/lib/shared/.snap: images: volume.b',
  ]);
});

test('each fault of the target is named, spoils nothing, and is made up for in the next hour', async () => {
  const seen = await inCluster(`now
echo wrong > /run/etc/kfs/restic/passphrase; now; status
echo secret > /run/etc/kfs/restic/passphrase
echo 15 > limit; serve --max-size=1; now 2> log; tail -n 1 log; status
echo 1 > limit; stop_server; now; status
echo 120 > limit; serve; hourly; status; count
kfs-restic check --read-data | tail -n 1`);
  assert.deepEqual(seen, [
    'BAD the last attempt failed: the passphrase is wrong (n1)',
    'backup failed: the target is full',
    'BAD the last attempt failed: the target is full (n1)',
    "BAD the last attempt failed: the target doesn't answer, or refuses the login (n1)",
    WELL,
    '2',
    'no errors were found',
  ]);
});

test('without etcd and the API, the volumes are still saved, and the status says what is missing', async () => {
  const seen = await inCluster(`now
touch down; echo tuesday > images/volume.b; echo older > /var/lib/etcd-snapshots/etcd-1.db
now; status
kfs-restic dump --tag=cluster latest /block/volume.b; kfs-restic dump --tag=cluster latest /etcd.db
kfs-restic dump --tag=cluster latest /claims.json | jq length`);
  assert.deepEqual(seen, [
    "BAD the last attempt failed: the backup lacks: today's state of etcd,today's list of claims (n1)",
    ...['tuesday', 'older', '4'],
  ]);
});

test('the status reports a backup that was cut off, is old, or has shrunk', async () => {
  const seen = await inCluster(`echo -n {} > note
renote '{ time: now, bytes: 1, running: "n1" }'; status
echo activating > unit-state; status
renote '{ time: (now - 37 * 3600), bytes: 1 }'; status
renote '{ time: now, bytes: 4194304, before: 9437184 }'; status`);
  assert.deepEqual(seen, [
    'BAD the last attempt was cut off',
    WELL,
    'BAD the last backup is 37 hours old',
    'BAD the backup has shrunk from 9 MiB to 4 MiB',
  ]);
});

test('kfs lists the claims of a backup, restores files, and overwrites nothing', async () => {
  const seen = await inCluster(`now; echo tuesday > /var/lib/shared/volumes/a/day; now
${WORKSTATION}
kfs backup claims | tail -n +2
kfs restore file home/files day --dry-run >&2; test ! -e day
kfs restore file home/files day >&2; cat day
refused restore file home/files day
kfs restore file home/files /day --to first --from "$(kfs --json backup list | jq -r '.[0].id')" >&2; cat first
kfs restore file home/files old/ >&2; tar -xOf old.tar 'é *'
refused restore file home/files ../../../etcd.db
refused restore claim home/nas
refused restore claim files`);
  assert.deepEqual(seen, [
    'CLAIM       CLASS   SIZE  SAVED',
    'home/files  shared  8Mi   yes',
    'home/nas    none    8Mi   NO',
    'home/raw    block   8Mi   yes',
    'none (d)    none    8Mi   NO',
    'tuesday',
    '/run/test/day exists already',
    'monday',
    'monday',
    'home/files has no file or directory etcd.db in the backup ID',
    "home/nas isn't in the backup, because its class is neither block nor shared",
    'the backup ID has no claim files',
  ]);
});

test('a restored volume has the modes of the old one, and a path that the backup lacks is refused', async () => {
  const seen = await inCluster(`${steps('restore-volume-command')}
chmod 2750 /var/lib/shared/volumes/a; now; mkdir new
kfs-restore-volume "$(newest)" /shared/volumes/a "$PWD/new" Filesystem >&2
stat -c %a new; cat new/day
kfs-restore-volume "$(newest)" /shared/volumes/b "$PWD/new" Filesystem > said 2>&1 || { grep -o 'lacks.*' said; echo refused; }`);
  assert.deepEqual(seen, ['2750', 'monday', 'lacks /shared/volumes/b. Try an older one', 'refused']);
});

test("a volume without a snapshot isn't shown as saved, and a link is named as one", async () => {
  const seen = await inCluster(`${WAIVE}; ln -s day /var/lib/shared/volumes/a/link
sed -i '1a test "$2" != create || exit 1' "$(command -v rbd)"; now
${WORKSTATION}
kfs backup claims | grep home/raw
kfs backup list 2>&1 | grep -o 'incomplete: [^.]*'
refused restore claim home/raw --dry-run
refused restore file home/files link`);
  assert.deepEqual(seen, [
    'home/raw    block   8Mi   NO',
    'incomplete: it lacks home/raw',
    "the backup ID lacks home/raw, because its volume couldn't be read then",
    'link is in the backup as a symbolic link to day',
  ]);
});

test('a backup without one file is marked in the repository, and no restore picks it by itself', async () => {
  const seen = await inCluster(`${WAIVE}; now; chmod 0 /var/lib/shared/volumes/a/day
rm /usr/local/bin/restic; stand_in restic 'exec setpriv --bounding-set=-all "$RESTIC" "$@"'
now; status; rm note
${WORKSTATION}
kfs --json backup list | jq -c '[.[].complete, .[0].versions[]]'
kfs backup claims | grep -e files -e raw
refused restore claim home/files --dry-run
refused --state new restore workstation target/lab --backup-passphrase-file=/run/etc/kfs/restic/passphrase
rm target/lab/snapshots/"$(kfs --json backup list | jq -r '.[0].report')"*
kfs --json backup list | jq '.[0].complete'`);
  assert.deepEqual(seen, [
    "BAD the last attempt failed: the backup lacks: files that couldn't be read (n1)",
    '[true,false,"1.37.3","3.7.4"]',
    'home/files  shared  8Mi   PARTLY',
    'home/raw    block   8Mi   yes',
    'the backup ID may lack files of home/files',
    'the backup ID is incomplete: it lacks files of home/files',
    'false',
  ]);
});

test("damage blocks pruning until the page's repair and a full check, and each week reads the next part", async () => {
  const seen = await inCluster(`${DAMAGE}
echo TARGET=/run/test/target/lab >> /run/etc/kfs/backup.env
rm /usr/local/bin/restic; stand_in restic 'echo "$*" >> /run/test/calls; exec "$RESTIC" "$@"'
week() { : > calls; renote ".checked = 0 | $1"; now; grep -oE '^forget|[0-9]+/20' calls | xargs; }
now; pack=$(damage target/lab monday)
week ".part = $((0x$(cut -c -2 <<< "$pack") % 20))" | grep -c forget || true
week . | grep -c forget || true
status | cut -d , -f 1
kfs-restic repair packs "$pack" >&2; now; kfs-restic repair snapshots --forget >&2
status | cut -d , -f 1
kfs-backup-check --read-data >&2; status
week '.part = 19'; week .`);
  const DAMAGED = 'BAD the repository is damaged';
  assert.deepEqual(seen, ['0', '0', DAMAGED, DAMAGED, WELL, '20/20 forget', '1/20 forget']);
});

test('from a full target with a damaged file, a restore brings the others, names that one, and fails', async () => {
  const seen = await inCluster(`${steps('restore-volume-command')}${DAMAGE}
echo photo > /var/lib/shared/volumes/a/beach; now; damage target/lab photo >&2
serve --max-size=1; mkdir new
kfs-restore-volume "$(newest)" /shared/volumes/a "$PWD/new" Filesystem > said || echo $?
grep ^lost said | cut -d : -f 2 | uniq; cat new/day; status | cut -d , -f 1`);
  assert.deepEqual(seen, ['3', ' /shared/volumes/a/beach', 'monday', 'BAD the repository is damaged']);
});

test('a raw volume that would fill Ceph is left out, and an unsaved claim is a fault until it is excused', async () => {
  const seen = await inCluster(`stand_in df 'echo 8000000'; now; status
unsaved() { sh -eu /run/etc/kfs/cluster.d/unsaved.sh | tail -n 1; }
unsaved; ls images
${WAIVE}; now; unsaved`);
  assert.deepEqual(seen, [
    'BAD the last attempt failed: the backup lacks: volume.b (n1)',
    "claims that aren't in the backup: home/nas",
    'volume.b',
    "claims that aren't in the backup: none",
  ]);
});

test('of a raw volume of 4 TiB, only the written objects are read, those of its ancestors too', async () => {
  const seen = await inCluster(`truncate --size=8M images/volume.b; echo inherited >> images/volume.b
truncate --size=4T images/volume.b
printf 'rbd_data.%s\\n' snapshot.0000000000000002 volume.bc.0000000000000009 >> objects
saved() { kfs-restic dump --tag=cluster latest /block/volume.b; }
now 2> log; grep ^reading log; saved | wc --bytes; saved | tr --delete '\\0'
: > objects; now; saved | wc --bytes
rm objects; now; status`);
  assert.deepEqual(seen, [
    'reading home/raw as /block/volume.b',
    ...[String(12 * 2 ** 20), 'monday', 'inherited', '0'],
    'BAD the last attempt failed: the backup lacks: volume.b (n1)',
  ]);
});

test('the backup lists the claims with its own certificate, and leaves an API server that hangs', async () => {
  const seen = await inCluster(`rm /usr/local/bin/curl
mkdir -p /run/etc/kubernetes/pki; cd /run/etc/kubernetes/pki
openssl req -x509 -newkey ed25519 -noenc -subj /CN=localhost -keyout backup.key -out backup.crt; cp backup.crt ca.crt
"$NODE" -e "$HANGING_API" > /dev/null & cd /run/test
await_port 6443
now; status`);
  assert.deepEqual(seen, [WELL]);
});

/** `mark FIELD INDEX KEY VALUE` gives that claim a label or an annotation. */
const MARK = `mark() { CLAIMS=$(jq ".items[$2].metadata.$1[\\"\${3:-kfs/backup}\\"] = \\"\${4:-no}\\"" <<< "$CLAIMS"); }
files() { kfs-restic ls --tag=cluster latest --json | jq -r 'select(.type == "file").path' | grep volume | sort | xargs -d '\\n' echo; }`;

test('the label excludes a volume of each class, the annotation none, and no restore takes one', async () => {
  const seen = await inCluster(`${MARK}
touch /var/lib/shared/volumes/{a/.hidden,ab}
mark annotations 0; mark annotations 1; now 2> log; grep -c '^saved, because only the label' log; files
first=$(newest)
mark labels 0; mark labels 1; mark labels 2; now 2> log; grep ^excluded log; files
sh -eu /run/etc/kfs/cluster.d/unsaved.sh
${WORKSTATION}
kfs backup claims | grep ^home; kfs --json backup list | jq '.[-1].complete'
refused restore claim home/files --replace; refused restore file home/raw /
kfs restore file home/files day --from "$first" >&2; cat day`);
  assert.deepEqual(seen, [
    '2',
    '/block/volume.b /shared/volumes/a/.hidden /shared/volumes/a/day /shared/volumes/a/old/é * /shared/volumes/ab',
    ...['excluded by its label: home/files', 'excluded by its label: home/raw', '/shared/volumes/ab'],
    "claims that aren't in the backup: none",
    ...[
      'home/files  shared  8Mi   EXCLUDED',
      'home/nas    none    8Mi   NO',
      'home/raw    block   8Mi   EXCLUDED',
    ],
    'true',
    "home/files isn't in the backup ID, because its label kfs/backup=no excluded it",
    "home/raw isn't in the backup ID, because its label kfs/backup=no excluded it",
    'monday',
  ]);
});

test("the label never takes another volume's files out of the backup", async () => {
  const seen = await inCluster(`${MARK}
mark labels 0
VOLUMES=$(jq '.items[2].spec.hostPath.path = "/var/lib/shared/volumes/a/old/"' <<< "$VOLUMES")
now 2> log; grep ^saved log; files`);
  assert.deepEqual(seen, [
    'saved, because its files may be those of others: home/files',
    '/block/volume.b /shared/volumes/a/day /shared/volumes/a/old/é *',
  ]);
});

test("a database's primary is snapshotted after the other volumes", async () => {
  const seen = await inCluster(`${MARK}
cp images/volume.b images/volume.a; cp images/volume.b images/volume.c
sed -i '1a test "$2" != create || echo "$4" >> /run/test/order' "$(command -v rbd)"
mark labels 1 cnpg.io/instanceRole primary; now; cat order`);
  assert.deepEqual(
    seen,
    ['a', 'c', 'b'].map(name => `block/volume.${name}@backup`),
  );
});

/**
 * Each clone is the directory `files`. `overwrite` changes a file's data and none of its times, as in a snapshot that is
 * taken after `fdatasync`, and before ext4 commits its journal.
 */
const FILE_SYSTEM = `VOLUMES=$(jq '.items[1].spec.volumeMode = "Filesystem"' <<< "$VOLUMES")
mkdir files; echo old | tee files/idle > files/busy
stand_in mount '[[ $* = *--types=ext4* ]] || exec /bin/mount "$@"
  /bin/mount --mkdir --bind /run/test/files /run/kfs-backup/block/volume.b'
overwrite() { python3 -c 'import mmap, sys
data = mmap.mmap((file := open(sys.argv[1], "r+b")).fileno(), 0)
data[0]
data[:3] = b"new"' "$1"; }
saved() { kfs-restic dump --no-lock --tag=cluster latest "/block/volume.b/$1"; }`;

test("a backup has all writes of its snapshot, also those that left a file's times as they were", async () => {
  const seen = await inCluster(`${FILE_SYSTEM}
now; times=$(stat -c '%y %z' files/idle)
overwrite files/idle; echo new > files/busy
test "$(stat -c '%y %z' files/idle)" = "$times"
now; saved idle; saved busy`);
  assert.deepEqual(seen, ['new', 'new']);
});

/** `kfs backup now` without systemd. */
const NOW = `${WORKSTATION}
${steps('backup-now')}
stand_in journalctl 'exec sleep infinity'; stand_in systemctl 'test "$1" != start || unshare --mount kfs-backup >&2'`;

test("a backup without a claim is incomplete, but isn't repeated, and old ones are still pruned", async () => {
  const seen = await inCluster(`${NOW}
echo DELETABLE=true >> /run/etc/kfs/backup.env
rm /usr/local/bin/restic; stand_in restic 'test "$1" != forget || exec touch /run/test/pruned; exec "$RESTIC" "$@"'
refused backup now; ls pruned; status; hourly; count
${WAIVE}; kfs backup now >&2
VOLUMES=$(jq '.items[1].spec.csi.volumeHandle = "by-hand"' <<< "$VOLUMES"); refused backup now
kfs --json backup list | jq -c '[.[].complete]'`);
  assert.deepEqual(seen, [
    ...['the backup ID is incomplete: it lacks home/nas', 'pruned', WELL, '1'],
    ...['the backup ID is incomplete: it lacks home/raw', '[false,true,false]'],
  ]);
});

test("a backup that the paper couldn't restore is incomplete", async () => {
  const seen =
    await inCluster(`${WAIVE}; rm -r target/lab/envelope /var/lib/shared/backup/keys.pem; now; status
${WORKSTATION}
kfs backup list 2>&1 | grep -o 'incomplete: [^.]*'`);
  assert.deepEqual(seen, [
    'BAD the last attempt failed: the backup lacks: your keys,the envelope for your paper (n1)',
    'incomplete: it lacks your keys, the envelope for your paper',
  ]);
});

test('a backup that has shrunk is reported until the data is back, or the size is accepted', async () => {
  const seen = await inCluster(`${WAIVE}; ${NOW}
grow() { truncate --size=16M /var/lib/shared/volumes/a/day; now; : > /var/lib/shared/volumes/a/day; }
grow; now; now; status
grow; status
now; kfs backup now --accept-size >&2; status`);
  assert.deepEqual(seen, ['BAD the backup has shrunk from 16 MiB to 0 MiB', 'ok 16 MiB, 0 hours old', WELL]);
});

test('a server that allows deletion is reported until the plan accepts it, and gets backups all the same', async () => {
  const seen = await inCluster(`kfs-append-only
serve --append-only=false; now; status; count
echo DELETABLE=true >> /run/etc/kfs/backup.env; now; status`);
  assert.deepEqual(seen, ["BAD the target isn't append-only (HTTP status 200)", '1', WELL]);
});

for (const directory of ['lab', 'lab/second'])
  test(`the paper, the login, and the address /${directory} are all that a restore needs`, async () => {
    const script = `${WAIVE}; ${WORKSTATION}
target=rest:http://127.0.0.1:8000/${directory}; echo "TARGET=$target" >> /run/etc/kfs/backup.env
kfs-restic init >&2 || true
echo 'the only passphrase on the paper' > paper
kfs pki init >&2; cp -r /run/etc/kfs/restic state/pki; rm /var/lib/shared/backup/keys.pem
kfs pki backup /var/lib/shared/backup/keys.pem --passphrase-file=paper >&2
step() { PATH=$PWD/state/bin:$PATH KFS_PKI=$PWD/state/pki bash -euo pipefail -c "$1" >&2; }
step "$CHECK" || echo unsealed; step "$SEAL"; step "$CHECK"; now
kfs-restic --envelope backup --stdin --stdin-filename=passphrase.pem <<< "an intruder's file" >&2
mv state/pki lost; rm -r state /run/etc/kfs/restic
export RESTIC_REST_USERNAME=me RESTIC_REST_PASSWORD='a:b c'
refused --state new restore workstation "$target" --passphrase-file=users
kfs --state new restore workstation "$target" --passphrase-file=paper >&2; diff -r lost new/pki
kfs --state other restore workstation target/${directory} --passphrase-file=paper --dry-run | cut -c -9`;
    const env = { ...ENV, SEAL: steps('backup-envelope'), CHECK: checks('backup-envelope') };
    assert.deepEqual(await onMachine(`${CLUSTER}\n${script}`, env), [
      'unsealed',
      `the passphrase doesn't open the backups at rest:http://127.0.0.1:8000/${directory}`,
      'would use',
    ]);
  });

test('a full restore creates excluded volumes empty, and restores those that an earlier edition saved', async () => {
  const script = `${MARK}
chmod 2750 /var/lib/shared/volumes/a
mark labels 0; mark labels 1
VOLUMES=$(jq '.items[1].spec.volumeMode = "Filesystem"' <<< "$VOLUMES")
now; excluding=$(newest)
VOLUMES=$(jq '.items[1].spec.volumeMode = "Block"' <<< "$VOLUMES")
echo 'leave_out() { cat; }' >> /usr/local/lib/kfs/backup-tree.bash; now; earlier=$(newest)
${steps('restore-volume-command')}
mv /usr/local/sbin/kfs-restore-volume real
stand_in kfs-restore-volume 'if test "$2" = /shared; then ./real "$@"; else echo "copied $2" >> calls; fi'
stand_in backup-machine 'test "$1" = python3 && echo "quota $4 $5" >> calls || "$@"'
stand_in kubectl true; stand_in mkfs.ext4 'echo formatted >> calls'
stand_in rbd 'case $1 in info) exit 1 ;; create | rename) echo "$1 $3" >> calls ;; esac'
rm /usr/local/bin/mkdir; mkdir restoring
for backup in "$excluding" "$earlier"; do
  rm -r /var/lib/shared/volumes; echo "$backup" > restoring/backup; : > calls
  KFS_STATE=$PWD bash -euo pipefail -c "$RESTORE" > log 2>&1
  xargs < calls; stat -c %a /var/lib/shared/volumes/a; ls /var/lib/shared/volumes/a | wc -l
done`;
  const created = 'quota /var/lib/shared/volumes/a 8388608 create --size=8';
  assert.deepEqual(await onMachine(`${CLUSTER}\n${script}`, { ...ENV, RESTORE: steps('restore-volumes') }), [
    ...[`${created} formatted rename block/volume.b`, '2750', '0'],
    ...[`${created} rename block/volume.b copied /block/volume.b`, '2750', '2'],
  ]);
});
