/** `kfs restore workstation` with the real restic, on a repository in a directory and over SFTP. */
import assert from 'node:assert/strict';
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { after, test } from 'node:test';
import { execa } from 'execa';
import { listBackups } from '../../cluster/operate/backup/catalog.ts';
import { accessOf, BackupSource } from '../../cluster/operate/restore/source.ts';
import { loadPlan } from '../../cluster/plan/load.ts';
import { proposePlan } from '../../lab/spec.ts';
import { CHECKOUT, statePaths } from '../../runner/state.ts';
import { builtFile } from '../../software/built-file.ts';
import { loadComponents } from '../../software/component.ts';
import { mirrorPath } from '../../software/pinned.ts';

const restic = await builtFile('restic');
const cwd = mkdtempSync(join(tmpdir(), 'kfs-restore it-'));
after(() => rmSync(cwd, { recursive: true }));
const PATH = [join(cwd, 'bin'), dirname(restic), process.env.PATH].join(delimiter);
const KFS = join(CHECKOUT, 'kfs');
const RESTIC = { RESTIC_REPOSITORY: `${cwd}/disk/restic`, RESTIC_PASSWORD: 'nightly' };
const shell = (script: string) => execa('bash', ['-ec', script], { cwd, env: { PATH, KFS, ...RESTIC } });

mkdirSync(join(cwd, 'old'));
writeFileSync(join(cwd, 'old/cluster.yaml'), proposePlan(1, 'uml', 'nowhere'));
await shell(`echo 'a long passphrase for the keys' > keys; printf '\\xef\\xbb\\xbfnightly \\r\\n' > backups; echo wrong > wrong
"$KFS" --state old pki init
mkdir -p tree/shared/backup mirror
"$KFS" --state old pki backup tree/shared/backup/keys.pem --passphrase-file keys
seq 99999 > mirror/etcd; (cd mirror; sha256sum etcd > SHA256SUMS)
export RESTIC_CACHE_DIR=cache
restic init
software() { restic backup --stdin --stdin-filename=mirror.tar --tag=software; }
tar -cf mirror.tar mirror; software < mirror.tar; head -c 30000 mirror.tar | software
cd tree; restic backup . --tag=cluster`);

// In place of ssh, the server's program runs here, with the disk at /mnt.
await shell(`install -D /dev/stdin bin/ssh <<'EOF'
#!/bin/sh
printf '%s\\n' "$@" > '${cwd}/words'
exec unshare --map-root-user --mount sh -ec 'mount --bind "$0" /mnt; exec /usr/lib/openssh/sftp-server -R' '${cwd}/disk'
EOF`);

function restore(state: string, backups: string, keys: string, repository = 'disk', ...flags: string[]) {
  const env = { PATH, RESTIC_PASSWORD_FILE: 'another', XDG_CACHE_HOME: join(cwd, 'builds') };
  const words = ['--state', state, 'restore', 'workstation', repository];
  const options = [`--backup-passphrase-file=${backups}`, `--passphrase-file=${keys}`, ...flags];
  return execa(KFS, [...words, ...options], { cwd, env, reject: false, all: true });
}

test('wrong passphrases are named, and the next attempt gets keys, plan, and the intact software', async () => {
  assert.match((await restore('new', 'wrong', 'keys')).stderr, /the passphrase is wrong/);
  assert.match((await restore('new', 'backups', 'keys', 'mirror')).stderr, /there is no repository/);
  assert.match((await restore('new', 'backups', 'wrong')).stderr, /passphrase does not open/);
  const { exitCode, all } = await restore('new', 'backups', 'keys', 'disk', '--trust-software');
  assert.equal(exitCode, 0, all);
  assert.match(all, /that copy is of no use/);
  await shell('diff -r old/pki new/pki; cmp old/cluster.yaml new/cluster.yaml; diff -r mirror new/mirror');
  assert.match((await restore('new', 'backups', 'keys')).stderr, /continue with: kfs restore everything/);
  await assert.rejects(shell('"$KFS" --state new restore everything --new-keys'), /wasn't verified/);
});

test('of a snapshot that a thief has added, only binaries with a digest in the checkout are taken', async () => {
  const pathOf = (name: string) => mirrorPath(loadComponents().find(one => one.name === name)!, name);
  await shell(`cp -a disk stolen; mkdir thief; cd thief
install -D '${await builtFile('pause')}' mirror/${pathOf('pause')}
for file in ${pathOf('helm')} ${pathOf('restic')} images/traefik/3.8.3/index.json; do
  echo planted by the thief | install -D /dev/stdin "mirror/$file"
done
(cd mirror; find . -type f -exec sha256sum {} + > ../list; mv ../list SHA256SUMS)
export RESTIC_REPOSITORY=../stolen/restic
time=$(restic --no-cache snapshots --tag=cluster --json | jq -r '.[0].time[:19] | sub("T"; " ")')
restic --no-cache forget --tag=software --unsafe-allow-remove-all
tar -c mirror | restic --no-cache backup --stdin --stdin-filename=mirror.tar --tag=software --time="$time"`);
  const { exitCode, all } = await restore('robbed', 'backups', 'keys', 'stolen');
  assert.equal(exitCode, 0, all);
  assert.ok(all.includes(`rejected ${pathOf('helm')}`), all);
  await shell(`test ! -e robbed/mirror; cmp builds/kfs/software/pause/*/pause thief/mirror/${pathOf('pause')}
if grep -r 'planted by' robbed builds; then false; fi`);
});

test('a forged backup of the keys brings no software into the state directory', async () => {
  await shell(`cp -a disk forged; mkdir -p forger/shared/backup; cd forger
tar -cf keys.tar -C ../old pki cluster.yaml -C .. mirror
{ sed '/BEGIN CMS/,$d' ../tree/shared/backup/keys.pem
  openssl cms -encrypt -binary -aes-256-gcm -outform PEM -in keys.tar -recip ../old/pki/backup/recipient.pem
} > shared/backup/keys.pem
restic --no-cache --repo=../forged/restic backup shared --tag=cluster`);
  const { all } = await restore('deceived', 'backups', 'keys', 'forged');
  assert.match(all, /rejected "mirror\/etcd"/);
  assert.ok(!existsSync(join(cwd, 'deceived/mirror/etcd')));
});

test('backups without an envelope ask for their own passphrase, and a wrong place is named as one', async () => {
  const said = async (place: string) =>
    (await shell(`"$KFS" --state bare restore workstation ${place} --passphrase-file=keys 2>&1 || true`))
      .stdout;
  assert.match(await said('disk'), /has no envelope.*--backup-passphrase-file/s);
  assert.match(await said('mirror'), /there is no repository/);
});

test('a state directory that is in use stays as it is', async () => {
  const { exitCode, stderr } = await restore('old', 'backups', 'keys');
  assert.deepEqual([exitCode, existsSync(join(cwd, 'old/restoring'))], [3, false]);
  assert.match(stderr, /has a plan or keys already/);
  const everything = await shell('"$KFS" --state old restore everything 2>&1 || echo "status $?"');
  assert.match(everything.stdout, /no restore has begun.*status 3/s);
});

for (const [target, word] of [
  ['sftp:me@nas:DISK/restic', 'UserKnownHostsFile="STATE/pki/restic/known_hosts"'],
  ['disk:n1:/dev/disk/by-label/backups', 'STATE/ssh/config'],
] as const) {
  test(`a rehearsal copies a backup from ${target}`, async t => {
    const paths = statePaths(join(cwd, target.slice(0, 4)));
    cpSync(join(cwd, 'old'), paths.root, { recursive: true });
    cpSync(join(cwd, 'backups'), join(paths.pki, 'restic/passphrase'));
    rmSync(join(cwd, 'words'), { force: true });
    t.mock.property(process, 'env', { ...process.env, PATH });
    const plan = { ...loadPlan(paths.plan), backup: { target: target.replace('DISK', '/mnt'), hour: 3 } };
    const source = new BackupSource(restic, accessOf(plan, paths));
    const [backup] = await listBackups(source);
    const copy = await source.copy(backup!.id, join(paths.root, 'copy'));
    assert.equal((await listBackups(copy))[0]?.time, backup!.time);
    assert.ok(
      readFileSync(join(cwd, 'words'), 'utf8').split('\n').includes(word.replace('STATE', paths.root)),
    );
  });
}

test("a rehearsal tests the paper's passphrase, and passes over a restic that is too old", async () => {
  await shell(`cp -a old paper; install -D backups paper/pki/restic/passphrase
echo 'backup: { target: "sftp:me@nas:/mnt/restic" }' >> paper/cluster.yaml
echo 'echo restic 0.14.0' | install -D /dev/stdin older/restic`);
  const rehearse = (file: string) =>
    shell(
      `PATH="$PWD/older:$PATH" "$KFS" --state paper restore rehearsal --dry-run --backup-passphrase-file=${file}`,
    );
  await assert.rejects(rehearse('wrong'), /the passphrase is wrong/);
  assert.match((await rehearse('backups')).stdout, /would rehearse/);
  const { stdout, stderr } = await shell(
    '"$KFS" --state paper restore rehearsal --dry-run --passphrase-file=keys',
  );
  assert.match(stdout + stderr, /your paper isn't tested/);
});

test("a backup of an earlier edition isn't called complete, and a newer book keeps a backup's versions", async () => {
  const source = new BackupSource(restic, { repository: `${cwd}/disk/restic`, passphrase: 'nightly' });
  assert.equal((await listBackups(source))[0]!.complete, null);
  await shell('cd tree; restic --no-cache backup . --tag=cluster,kubernetes=1.35.1,edition=0.1.0+abc');
  const { all } = await restore('later', 'backups', 'keys');
  assert.match(all, /neither verify nor build kubernetes 1.35.1.*--trust-software/s);
  assert.equal((await restore('later', 'backups', 'keys', 'disk', '--trust-software')).exitCode, 0);
  assert.match(all, /holds kubernetes at 1.35.1.*edition is 0.1.0\+abc/s);
  assert.equal(loadPlan(join(cwd, 'later/cluster.yaml')).versions.kubernetes, '1.35.1');
});
