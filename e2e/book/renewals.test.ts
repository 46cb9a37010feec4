/**
 * While the workstation is off, the cluster's DHCP server shares its machine and its port with the dnsmasq that starts
 * new machines. Both run here, the first with the settings in the book.
 */
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { execa } from 'execa';
import { ensurePackages } from '../../base/host-packages.ts';
import { compileBook } from '../../runner/book/compile.ts';
import { DNSMASQ } from '../../runner/install/pxe/dnsmasq.ts';
import { dhcpConfig } from '../../runner/install/pxe/proxy.ts';
import { CHECKOUT } from '../../runner/state.ts';

const API = '10.77.0.10';
const ARMED = '52:54:00:77:00:14';
const DEVICES = Array.from({ length: 20 }, (_, index) => `10.77.0.${100 + index}`);

const PLAN = {
  KFS_SUBNET: '10.77.0.0/24',
  KFS_API_ADDRESS: API,
  KFS_API_NAME: 'api.kfs.internal',
  KFS_DOMAIN: 'kfs.internal',
  KFS_DEVICES: '10.77.0.100,10.77.0.199',
  KFS_NETMASK: '255.255.255.0',
  KFS_ROUTER: '10.77.0.1',
};

test('every device can renew its address at the address that moves, and an armed PC still starts', async t => {
  await ensurePackages([DNSMASQ, { package: 'nftables', why: "loads the book's rules", probe: 'nft' }]);
  const cwd = mkdtempSync(join(tmpdir(), 'kfs-renewals-'));
  t.after(() => rmSync(cwd, { recursive: true }));
  const { text } = (await compileBook(CHECKOUT)).steps.find(({ id }) => id === 'dhcp-server')!;
  const place = { address: API, port: 8081, subnet: PLAN.KFS_SUBNET };
  writeFileSync(join(cwd, 'boot.conf'), dhcpConfig(place, { macs: [ARMED] }));
  const script = `
    ip address add ${API}/32 dev wire
    # Of the step, only its files are needed, without the machine's directories.
    sudo() { test "$1" != install || sed -E 's,=/(etc|run|var)/.*/,=./,' > "$(basename "\${!#}")"; }
    ${text}
    nft 'add table inet filter; add chain inet filter opened'
    nft --file ./dhcp.nft
    touch resolv.conf
    for server in dnsmasq boot; do
      setpriv --pdeathsig KILL dnsmasq --no-daemon --conf-file=$server.conf &> $server.log &
      until grep --silent started $server.log; do kill -0 $!; sleep 0.05; done
    done
    there() { nsenter --target "$KFS_MACHINE_PID" --net "$@"; }
    for device in ${DEVICES.join(' ')}; do there ip address add $device/24 dev card; done
    there "$0" "$1/renew.ts" ${API} ${DEVICES.join(' ')}
    there "$0" "$1/firmware.ts" 20000 ${ARMED}/7`;
  const clients = join(CHECKOUT, 'runner/install/pxe/testing');
  const variables = Object.entries(PLAN).map(([name, value]) => `${name}=${value}`);
  // In a user namespace, Linux may refuse a rule that rewrites packets, so this test needs the real root.
  const onWire = ['-n', 'env', ...variables, 'unshare', '--net', 'sh', join(clients, 'wire.sh')];
  const { stdout } = await execa('sudo', [...onWire, 'bash', '-euc', script, process.execPath, clients], {
    cwd,
  });
  assert.deepEqual(stdout.trimEnd().split('\n'), [
    ...DEVICES.map(device => `${device} from ${API}`),
    `${API} shimx64.efi`,
  ]);
});
