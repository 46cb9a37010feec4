/** The real keeper, router, and uplink, without machines. The file starts itself again in an empty network namespace. */
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { execa } from 'execa';
import { eventually } from '../../base/testing/eventually.ts';
import { madeOf } from '../checkpoints/running.ts';
import { Lab, type LabStatus } from '../lab.ts';
import { ensurePrograms } from '../packages.ts';
import { requireHost } from '../probe.ts';
import { proposePlan, readPlan } from '../spec.ts';
import { insideLabArgv } from '../ssh.ts';
import { PORT, PUBLIC, standInForOutside } from '../testing/outside.ts';

const NOT_PUBLIC = [
  ...['10.244.1.5', '10.96.0.1', '10.0.2.3', '172.31.0.1', '192.168.1.1', '169.254.7.7', '100.127.0.1'],
  ...['192.0.2.7', '198.51.100.7', '203.0.113.7'],
];
const [POD, SERVICE] = ['11.1.0.5', '11.2.0.1'];
const RANGES = 'pods: 11.1.0.0/16\nservices: 11.2.0.0/16\n';

/** A network namespace on the lab's bridge takes the place of a machine. */
const PLUG_IN = `touch "$1"; unshare --net="$1" true
ip link add wire type veth peer name eth0 netns "$1"; ip link set wire master br0 up
nsenter --net="$1" sh -ec 'ip addr add 10.77.0.11/24 dev eth0; ip link set eth0 up; ip route add default via 10.77.0.1'`;

if (process.argv[2] !== 'isolated') {
  test('only packets for public addresses leave a lab, and none leave a closed one', async () => {
    await requireHost();
    await ensurePrograms(() => {});
    const namespaces = ['--map-root-user', '--net', '--pid', '--mount-proc', '--fork', '--kill-child'];
    // The shell is the first process there, and collects the ones that end.
    const again = ['bash', '-c', '"$@" & wait $!', 'init', process.execPath, import.meta.filename];
    const env = { NODE_TEST_CONTEXT: undefined, PATH: `${process.env.PATH}:/usr/sbin` };
    const options = { env, all: true, reject: false } as const;
    const { failed, all } = await execa('unshare', [...namespaces, ...again, 'isolated'], options);
    assert.ok(!failed, all);
  });
} else {
  const folder = mkdtempSync(join(tmpdir(), 'kfs-firewall-'));
  const outside = await standInForOutside(folder);
  const lab = new Lab(join(folder, 'lab'), async () => ({}));
  const machine = join(folder, 'machine');
  const senders = { machine: ['nsenter', `--net=${machine}`], program: [] };
  after(async () => {
    await lab.down();
    outside.close();
    rmSync(folder, { recursive: true });
  });

  const up = async (count: number, more = '', closed?: boolean) => {
    writeFileSync(join(folder, 'cluster.yaml'), proposePlan(count, 'uml', 'lab/ssh_config') + more);
    return lab.up({ plan: await readPlan(join(folder, 'cluster.yaml')), closed });
  };
  const inside = async (script: string, words: string[] = [], sender: string[] = []) => {
    const shell = [...sender, 'bash', '-ec', script, 'script', ...words];
    const [program, ...rest] = insideLabArgv(await lab.insidePid(), shell);
    return (await execa(program!, rest)).stdout;
  };
  const addressOf = (name: string) => inside('getent ahostsv4 "$1" | head -n 1 | cut -d " " -f 1', [name]);

  let round = 0;
  /** Packets keep their order, so once the last one has arrived, the missing ones were dropped. */
  const passing = async (sender: string[], addresses: string[]) => {
    const tag = `${++round} `;
    const send = `for to; do printf %s "${tag}$to" >/dev/udp/$to/${PORT} || true; done`;
    await eventually(async () => {
      await inside(send, [...addresses, PUBLIC], sender);
      return outside.received.includes(tag + PUBLIC);
    });
    return addresses.filter(address => outside.received.includes(tag + address));
  };

  test('machines and programs reach public addresses and names only', async () => {
    await up(1);
    await inside(PLUG_IN, [machine]);
    for (const sender of Object.values(senders))
      assert.deepEqual(await passing(sender, [...NOT_PUBLIC, POD, SERVICE]), [POD, SERVICE]);
    assert.equal(await addressOf('outside.example'), PUBLIC);
  });

  test("IPv6 doesn't leave, even with a route", async () => {
    await inside('ip addr add fd00::1/64 dev uplink0 nodad');
    await assert.rejects(inside(`echo >/dev/udp/fd00::7/${PORT}`), /not permitted/);
  });

  test("a running lab takes the plan's ranges and new machines", async () => {
    const keeper = await lab.insidePid();
    await up(1, RANGES, false);
    for (const sender of Object.values(senders))
      assert.deepEqual(await passing(sender, [...NOT_PUBLIC, POD, SERVICE]), []);
    assert.equal((await up(2, RANGES)).machines.length, 2);
    assert.equal(await lab.insidePid(), keeper);
  });

  test('the status says when the uplink has ended, and where to read why', async () => {
    const status = () => lab.status() as Promise<LabStatus>;
    const { uplink } = await status();
    // This test has its own process namespace, so it sees no other lab's uplink.
    const { stdout } = await execa('pgrep', ['--newest', '--full', `(/|--argv0 )${uplink} `]);
    process.kill(Number(stdout), 'SIGKILL');
    await eventually(async () => (await status()).uplink === 'none');
    assert.match((await status()).noWayOut!, /has ended \(its log is .*uplink.log\)$/);
  });

  test('a closed lab has no way out, and the same key for checkpoints', async () => {
    const key = await madeOf(lab.paths);
    await lab.save('open');
    assert.equal((await up(2, '', true)).closed, true);
    assert.equal(await madeOf(lab.paths), key);
    await eventually(async () => (await addressOf('n1')) === '10.77.0.11');
    assert.equal(await addressOf('outside.example'), '');
    assert.doesNotMatch(await inside('ip link'), /uplink/);
    await assert.rejects(inside(`echo >/dev/udp/${PUBLIC}/${PORT}`), /unreachable/);
  });

  test("it stays closed until it's opened", async () => {
    await lab.restore('open');
    await lab.down({ erase: true });
    assert.equal((await up(1)).closed, true);
    assert.equal((await up(1, '', false)).closed, false);
    assert.deepEqual(await passing(senders.program, [POD]), [POD]);
  });
}
