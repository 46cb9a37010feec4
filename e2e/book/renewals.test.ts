/**
 * While the workstation is off, the cluster's DHCP server shares its machine and its port with the dnsmasq that starts
 * new machines. Both run here, the first with the book's settings, command line, and capabilities.
 */

import assert from 'node:assert/strict';
import { chmodSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { execa } from 'execa';
import { ensurePackages } from '../../base/host-packages.ts';
import { tempFolder } from '../../base/testing/temp-folder.ts';
import { dhcpConfig } from '../../cluster/install/pxe/proxy.ts';
import { environmentFor } from '../../cluster/plan/environment.ts';
import { parsePlan } from '../../cluster/plan/load.ts';
import { proposePlan } from '../../lab/spec.ts';
import { compileBook } from '../../runner/book/compile.ts';
import { CHECKOUT, statePaths } from '../../runner/state.ts';

const API = '10.77.0.10';
const ARMED = '52:54:00:77:00:14';
const DEVICES = Array.from({ length: 20 }, (_, index) => `10.77.0.${100 + index}`);

/** Outside the range, as the workstation always is. */
const RESERVED = '10.77.0.5';

const PLAN = proposePlan(3, 'uml', 'lab/ssh_config').replace(
  /^ {2}workstation: .*$/m,
  `  workstation: ${RESERVED}
  devices: 10.77.0.100-10.77.0.199
  reservations: [{ name: desk, mac: 02:00:0a:4d:00:05, address: ${RESERVED} }]`,
);

test('every device, also the workstation, can renew its address at the address that moves, and an armed PC still starts', async t => {
  await ensurePackages([
    { package: 'dnsmasq-base', why: 'gives leases', probe: 'dnsmasq' },
    { package: 'nftables', why: "loads the book's rules", probe: 'nft' },
  ]);
  const cwd = tempFolder(t);
  chmodSync(cwd, 0o755);
  const { steps } = await compileBook(CHECKOUT);
  const text = ['dhcp-workstation', 'dhcp-reservations', 'dhcp-server']
    .map(id => `{\n${steps.find(step => step.id === id)!.text}} > /dev/null`)
    .join('\n');
  const plan = parsePlan(PLAN, 'cluster.yaml').plan ?? assert.fail('the plan is wrong');
  const env = environmentFor(plan, statePaths(cwd), 'n1', { checkout: CHECKOUT });
  const place = { address: API, port: 8081, subnet: plan.network.subnet };
  writeFileSync(join(cwd, 'boot.conf'), dhcpConfig(place, { macs: [ARMED] }));
  const script = `
    ip address add ${API}/32 dev wire
    # Of the steps, only the files are needed, without the machine's directories.
    umask 022
    sudo() { test "$1" != install || sed -E "s,=/(etc|run|var)/[^ ]*/,=$PWD/," > "$(basename "\${!#}")"; }
    systemctl() { false; }
    ${text}
    nft 'add table inet filter; add chain inet filter opened'
    nft --file ./dhcp.nft
    touch resolv.conf
    trap 'kill $(jobs -p)' EXIT
    start() {
      "\${@:2}" &> $1.log &
      until grep --silent started $1.log; do kill -0 $! || { cat $1.log >&2; exit 1; }; sleep 0.05; done
    }
    capabilities=$(sed -n 's/^CapabilityBoundingSet=//p' dhcp.service | sed 's/ *CAP_/,+/g' | tr A-Z a-z)
    start dhcp setpriv --no-new-privs --bounding-set=-all$capabilities $(sed -n 's/^ExecStart=//p' dhcp.service)
    ps -o user= $!
    start boot dnsmasq --no-daemon --conf-file=boot.conf
    there() { nsenter --target "$KFS_MACHINE_PID" --net "$@"; }
    for device in ${RESERVED} ${DEVICES.join(' ')}; do there ip address add $device/24 dev card; done
    there "$0" "$1/renew.ts" ${API} ${RESERVED} ${DEVICES.join(' ')}
    there "$0" "$1/firmware.ts" 20000 ${ARMED}/7`;
  const clients = join(CHECKOUT, 'cluster/install/pxe/testing');
  const variables = Object.entries(env).flatMap(([name, value]) =>
    name.startsWith('KFS_') ? [`${name}=${value}`] : [],
  );
  // In a user namespace, Linux may refuse a rule that rewrites packets, so this test needs the real root.
  const [program, ...root] = process.getuid?.() === 0 ? ['env'] : ['sudo', '-n', 'env'];
  const onWire = [...root, ...variables, 'unshare', '--net', 'sh', join(clients, 'wire.sh')];
  const { stdout } = await execa(program!, [...onWire, 'bash', '-euc', script, process.execPath, clients], {
    cwd,
  });
  assert.deepEqual(stdout.trimEnd().split('\n'), [
    'dnsmasq',
    ...[RESERVED, ...DEVICES].map(device => `${device} from ${API}, names from ${API} 10.77.0.1`),
    `${API} shimx64.efi`,
  ]);
});
