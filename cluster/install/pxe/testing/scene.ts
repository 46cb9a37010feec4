/** Inside the network of `wire.sh`: the real service, and a machine that asks it. Prints what the machine was told. */
import { execFile } from 'node:child_process';
import { mkdirSync, readlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { LOADERS } from '../../../../software/os-image/loaders.ts';
import { startDnsmasq } from '../dnsmasq.ts';
import type { Expected } from '../expected.ts';
import { startFromNetwork } from '../serve.ts';

const run = promisify(execFile);
const folder = process.argv[2]!;
const [N1, N2] = ['52:54:00:77:00:11', '52:54:00:77:00:12'];

/** As the machine at the other end of the cable. */
const there = async (program: string, ...words: string[]): Promise<string> => {
  const enter = ['--target', process.env.KFS_MACHINE_PID!, '--net', program, ...words];
  return (await run('nsenter', enter).catch(error => ({ stdout: `failed: ${error.code}` }))).stdout;
};
/** Who gets no answer is not waited for as long as who should get one. */
const firmware = async (patience: number, ...machines: string[]) =>
  (await there(process.execPath, join(import.meta.dirname, 'firmware.ts'), String(patience), ...machines))
    .trimEnd()
    .split('\n');
const SHORT_MS = 1000;
const LONG_MS = 20_000;

/** A change takes a moment, and on a busy computer more: asks until the machine is answered, or is no longer. */
async function settled(machine: string, answered: boolean): Promise<string[]> {
  for (let tries = 30; ; tries -= 1) {
    const told = await firmware(SHORT_MS, machine);
    if ((told[0] !== '') === answered || tries === 0) return told;
  }
}
const fetched = (url: string) => there('curl', '--silent', '--fail', '--max-time', '5', url);

/** What became of a server that was often started again, sometimes before it could handle signals, and its last status. */
async function restarted(): Promise<string[]> {
  const config = join(folder, 'nothing.conf');
  writeFileSync(config, 'port=0\nlog-facility=-\n');
  const server = await startDnsmasq(config, () => {});
  const ended = server.ended.then(status => `ended with status ${status}`);
  for (let delay = 0; delay < 20; delay++) {
    server.again();
    await sleep(delay);
  }
  const became = await Promise.race([ended, sleep(500, 'runs')]);
  await server.stop();
  return [became, await ended];
}

process.umask(0o077);
mkdirSync(folder, { recursive: true });
for (const name of [...Object.keys(LOADERS), 'vmlinuz', 'initrd'])
  writeFileSync(join(folder, name), `this is ${name}`);
let expected: Expected = { macs: [] };
const said: string[] = [];
const service = await startFromNetwork({
  ...{ address: '10.77.0.2', port: 8081, subnet: '10.77.0.0/24', folder, loaders: folder, args: 'a=b' },
  expected: async () => expected,
  nameOf: mac => (mac === N1 ? 'n1' : undefined),
  tell: line => void said.push(line),
});
const at = (path: string) => fetched(`http://10.77.0.2:8081/${path}`);
const before = await firmware(SHORT_MS, `${N1}/7`);
const kernelBefore = await at(`expected/${N1}/vmlinuz`);
expected = { macs: [N1] };
await settled(`${N1}/7`, true);
const armed = await firmware(LONG_MS, ...['7', '9', '0', '0/ipxe', '7/ipxe'].map(kind => `${N1}/${kind}`));
const other = await firmware(SHORT_MS, `${N2}/7`);
const files = {
  shim: await fetched('tftp://10.77.0.2/shimx64.efi'),
  mokManager: await fetched('tftp://10.77.0.2/mmx64.efi'),
  grub: await fetched('tftp://10.77.0.2/grub/grub.cfg'),
  first: await at('first.ipxe'),
  start: await at(`expected/${N1}/start.ipxe`),
  kernel: await at(`expected/${N1.replaceAll(':', '%3A')}/vmlinuz`),
  outside: await at(`expected/${N1}/..%2Fundionly.kpxe`),
};
expected = { macs: [], known: [N1] };
const afterwards = await settled(`${N1}/7`, false);
const welcome = await settled(`${N2}/7`, true);
const kernelOfWelcome = await at(`expected/${N2}/vmlinuz`);
const ours = readlinkSync('/proc/self/ns/net').replace(/\D/g, '');
// A borrowed dnsmasq runs under the name of the loader that starts it.
const server = new RegExp(`^ *${ours} +(\\S+) +(?:\\S*dnsmasq|.* --argv0 dnsmasq) `, 'gm');
const processes = (await run('ps', ['-eww', '-o', 'netns=,user=,args='])).stdout;
const users = [...processes.matchAll(server)].map(match => match[1]);
await service.close();
const scene = {
  users,
  before,
  kernelBefore,
  armed,
  other,
  files,
  afterwards,
  welcome,
  kernelOfWelcome,
  said,
};
process.stdout.write(JSON.stringify({ ...scene, restarted: await restarted() }));
