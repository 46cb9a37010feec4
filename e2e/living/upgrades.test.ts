/** The book's programs for upgrades, on plain directories. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { onMachine, steps } from './machine.ts';

/** Both roots begin as images. */
const ROOTS = `${steps('upgrade-os-copy')}
stand_in chattr 'echo "chattr $*" >> /run/test/log'
stand_in chroot 'cd "$1" && "\${@:2}"'
stand_in systemd-sysusers 'cat > /run/test/users'
stand_in chpasswd 'cat > /run/test/passwords'
put() { install -D /dev/stdin "$1" <<< "$2"; }
for root in old new; do
  for file in etc/{ssh/config,motd,ld.so.cache,passwd,group,shadow} usr/bin/{ssh,less} var/lib/dpkg/status; do
    put "$root/$file" "$root image"
  done
  mkdir "$root/var/lib/shared"
  sleep 0.05
  put "$root/usr/lib/os-release" "$root image"
done
sleep 0.05
for file in etc/{motd,ld.so.cache,kfs-image} usr/{bin/less,local/bin/etcd} var/lib/{dpkg/status,ceph/osd/ceph-0/key} \\
  'home/core/a b'; do
  put "old/$file" mine
done
put old/etc/passwd 'core:x:1000:1000::/home/core:/bin/bash'
put old/etc/group $'sudo:x:27:core\\ncore:x:1000:'
put old/etc/shadow $'root:*:1\\ncore:$y$hash:1'
list() { (cd "$1" && grep --recursive '' . | cut --characters=3- | sort); }
kfs-root-copy "$PWD/old" "$PWD/new"`;

test("the new root gets the machine's own files, and keeps the image's programs and lists", async () => {
  const lines = await onMachine(`${ROOTS}\nlist new; cat users passwords; tail --lines=1 log`);
  assert.deepEqual(lines, [
    ...['etc/group:new image', 'etc/ld.so.cache:new image', 'etc/motd:mine', 'etc/passwd:new image'],
    ...['etc/shadow:new image', 'etc/ssh/config:new image', 'home/core/a b:mine', 'usr/bin/less:new image'],
    ...['usr/bin/ssh:new image', 'usr/lib/os-release:new image', 'usr/local/bin/etcd:mine'],
    ...['var/lib/ceph/osd/ceph-0/key:mine', 'var/lib/dpkg/status:new image'],
    ...[
      'g sudo 27',
      'm core sudo',
      'g core 1000',
      'u core 1000:core "" /home/core /bin/bash',
      'core:$y$hash',
    ],
    'chattr +i /run/test/new/var/lib/shared',
  ]);
});

test("on the way back, the old root gets today's files, and loses those that are gone", async () => {
  const script = `${ROOTS}
put new/usr/local/bin/etcd newer
rm --recursive new/var/lib/ceph/osd/ceph-0
kfs-root-copy "$PWD/new" "$PWD/old"
cat old/usr/local/bin/etcd old/usr/bin/ssh; ls old/var/lib/ceph/osd`;
  assert.deepEqual(await onMachine(script), ['newer', 'old image']);
});

test('a trial has an entry of its own for both boot loaders, until a root is kept', async () => {
  const script = `KFS_SERIAL_PORT=ttyS1
${steps('upgrade-os-boot').replace('cd /efi', 'cd /run/test').replace('/proc/cmdline', 'cmdline')}
mkdir -p loader/entries grub
echo 'options root=LABEL=root rw console=tty0 console=ttyS0 kfs.disk=7' | tee cmdline > loader/entries/1-system.conf
show() { grep -HE '^(linux|options)' loader/entries/*; grep -E 'linux|default' grub/grub.cfg; grep trial grub/grubenv; }
stand_in findmnt 'echo root'
kfs-boot kfs.trial=9 && show
wc --bytes < grub/grubenv
stand_in findmnt 'echo root-b'
grep options loader/entries/trial* > cmdline
kfs-boot && show`;
  const usual = (root: string) =>
    `root=PARTLABEL=${root} rw kfs.disk=7 console=tty0 console=${root === 'root' ? 'ttyS0' : 'ttyS1,115200'}`;
  const once = `${usual('root-b')} panic=10 rd.shell=0 rd.emergency=reboot systemd.crash_action=reboot kfs.trial=9`;
  assert.deepEqual(await onMachine(script), [
    ...[
      'loader/entries/1-system.conf:linux /vmlinuz',
      `loader/entries/1-system.conf:options ${usual('root')}`,
    ],
    ...['loader/entries/trial+1.conf:linux /vmlinuz-b', `loader/entries/trial+1.conf:options ${once}`],
    '  if save_env trial; then set default=1; set fallback=0; fi',
    ...[`  linux /vmlinuz ${usual('root')}`, `  linux /vmlinuz-b ${once}`, 'trial=once', '1024'],
    ...[
      'loader/entries/1-system.conf:linux /vmlinuz-b',
      `loader/entries/1-system.conf:options ${usual('root-b')}`,
    ],
    ...[`  linux /vmlinuz-b ${usual('root-b')}`, 'trial=none'],
  ]);
});

const pod = (name: string, nodeName: string, labels: object) => ({
  ...{ kind: 'Pod', metadata: { namespace: 'home', name, labels } },
  spec: { nodeName },
});
const budget = (name: string, selector: object, metadata: object = {}) => ({
  ...{ metadata: { namespace: 'home', name, ...metadata }, spec: { selector } },
  status: { disruptionsAllowed: 0, desiredHealthy: 1, currentHealthy: 1 },
});
const DATABASE = { 'cnpg.io/cluster': 'db', 'cnpg.io/podRole': 'instance' };
const PRIMARY = budget(
  'db-primary',
  { matchLabels: DATABASE },
  { labels: DATABASE, ownerReferences: [{ kind: 'Cluster', name: 'db' }] },
);

/** What happens after a dry run that fails. `drain.test.ts` has the same step with a real API server. */
function blockedDrain(items: object[], nodes = 'n1 n2'): Promise<string[]> {
  const script = `stand_in kubectl 'case "$*" in
  apply*) grep -q unschedulable && echo cordoned || echo uncordoned ;;
  *dry-run*) exit 1 ;;
  drain*) echo drained ;;
  *poddisruptionbudgets*) echo "$OBJECTS" ;;
  *deployments*) echo "{\\"items\\": []}" ;;
esac'
PATH=/run/test/bin:$PATH bash -euo pipefail -c "$STEP" || echo failed`;
  const env = { KFS_STATE: '/run/test', KFS_MACHINE: 'n1', KFS_NODE_MACHINES: nodes };
  return onMachine(script, { ...env, STEP: steps('upgrade-drain'), OBJECTS: JSON.stringify({ items }) });
}

test("a blocked drain names the budgets of this node's pods, moves no pod, and uncordons", async () => {
  const where = (operator: string, key: string, ...values: string[]) =>
    budget(`${operator}-${key}`, { matchExpressions: [{ key, operator, ...(values[0] && { values }) }] });
  const lines = await blockedDrain([
    ...[pod('a', 'n1', { app: 'photos' }), pod('b', 'n2', { app: 'films', tier: 'web' })],
    ...['photos', 'films'].map(app => budget(app, { matchLabels: { app } })),
    ...['In', 'NotIn'].flatMap(word => [where(word, 'app', 'x', 'photos'), where(word, 'tier', 'web')]),
    ...['Exists', 'DoesNotExist'].flatMap(word => [where(word, 'app'), where(word, 'tier')]),
  ]);
  assert.deepEqual(lines, [
    'cordoned',
    ...['photos', 'In-app', 'NotIn-tier', 'Exists-app', 'DoesNotExist-tier'].map(
      name => `the budget home/${name} allows no eviction: it requires 1 healthy pods, and there are 1`,
    ),
    ...['uncordoned', 'failed'],
  ]);
});

test("an operator's budget doesn't stop the drain, unless its database has no standby", async () => {
  const [one, two] = [pod('db-1', 'n1', DATABASE), pod('db-2', 'n1', DATABASE)];
  assert.deepEqual(await blockedDrain([one, two, PRIMARY]), ['cordoned', 'drained']);
  assert.match(
    (await blockedDrain([one, PRIMARY])).join(),
    /only one instance.*enablePDB: false,uncordoned,failed$/,
  );
  assert.deepEqual(await blockedDrain([one, PRIMARY], 'n1'), ['']);
});
