/** The lab for real: machines are switched on, cut, saved. On a cold cache the first test builds kernel and image. */
import assert from 'node:assert/strict';
import { execFile, execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import { createConnection } from 'node:net';
import { join } from 'node:path';
import { PassThrough } from 'node:stream';
import { before, describe, test } from 'node:test';
import { eventually } from '../base/testing/eventually.ts';
import { attach, LEAVE_KEY } from './attach.ts';
import { ensureTestImage } from './image/test-image.ts';
import { keeperPid } from './launch.ts';
import { numbersIn, textOf } from './machine/proc.ts';
import { machinePaths } from './paths.ts';
import type { LabPlan } from './spec.ts';
import { insideLabArgv } from './ssh.ts';
import {
  BOOT_LIMIT_MS,
  closedLab,
  inside,
  noLab,
  planOf,
  SMALL,
  switchOn,
  testLab,
} from './testing/support.ts';

/** What the host shows of its own network. */
const hostNetwork = (): string =>
  [
    execFileSync('ip', ['-br', 'address'], { encoding: 'utf8' }).replace(/fe80\S+/g, ''),
    execFileSync('ip', ['route'], { encoding: 'utf8' }),
    readFileSync('/proc/sys/net/ipv4/ip_forward', 'utf8'),
  ].join('\n');

/** Command lines of living processes that mention a text. A glob may find none if a process ends while it reads /proc. */
const processes = (text: string): string[] =>
  numbersIn('/proc')
    .map(pid => textOf(`/proc/${pid}/cmdline`).replaceAll('\0', ' '))
    .filter(line => line.includes(text));

/** Reads more pages, far from each other in memory, than the host has mappings for a process (vm.max_map_count). */
const MANY_PAGES = `
  my $pages = 80_000;
  my $start = syscall(9, 0, $pages * 4096, 3, 0x22, -1, 0);
  for my $page ((0 .. $pages - 1) x 2) {
    die "not zero" if unpack("P1", pack("Q", $start + 4096 * $page)) ne "\\0";
  }
  print "all read";
`;

/**
 * Fills a page table, puts a file of one page in its place, and reads the file's second page. That one isn't there, so
 * the program must end with the signal SIGBUS.
 */
const PAGE_GIVEN_BACK = `
  my $table = 2 ** 21;
  my $start = (int(syscall(9, 0, 2 * $table, 3, 0x22, -1, 0) / $table) + 1) * $table;
  open my $zeros, "<", "/dev/zero";
  syscall(0, fileno $zeros, $start, $table);
  open my $file, "+>", "/tmp/page";
  truncate $file, 4096;
  syscall(9, $start, $table, 3, 0x8011, fileno $file, 0) == $start or die;
  unpack "P1", pack "Q", $start + $_ for 0, 4096;
`;

/**
 * Has the kernel share four pages at once (io_uring's entries), writes a letter to each, and reads them in a copy of the
 * process.
 */
const PAGES_AT_ONCE = `
  my $ring = syscall(425, 256, my $about = "\\0" x 120);
  my $start = syscall(9, 0, 4 * 4096, 3, 0x8001, $ring, 0x10000000);
  die $! if $ring < 0 or $start < 0;
  for my $page (0 .. 3) {
    pipe my $out, my $in;
    syscall(1, fileno $in, my $letter = chr(97 + $page), 1);
    syscall(0, fileno $out, $start + 4096 * $page, 1);
  }
  if (!(my $copy = fork)) {
    $| = 1;
    print map { unpack "P1", pack "Q", $start + 4096 * $_ } 0 .. 3;
  } else {
    waitpid $copy, 0;
  }
`;

describe('a lab', { skip: noLab, timeout: 3_600_000 }, () => {
  const { folder, lab, ssh, boot } = testLab();
  let plan: LabPlan;
  let network: string;

  const on = (name: string) => switchOn(lab, name);

  const machine = async (name: string) => {
    const status = await lab.status();
    return status.up ? status.machines.find(candidate => candidate.name === name) : undefined;
  };

  before(async () => {
    plan = await planOf(folder, 1);
    network = hostNetwork();
    await boot();
  });

  test('a machine has the address, name, router and name server of the plan', async () => {
    const shown = await ssh('n1', 'hostname; ip -br -4 address show vec0; ip route; getent hosts router');
    assert.match(shown, /^n1$/m);
    assert.match(shown, /vec0 .* 10\.77\.0\.11\/24/);
    assert.match(shown, /^default via 10\.77\.0\.1 /m);
    assert.match(shown, /^10\.77\.0\.1 +router/m);
  });

  test('a machine has its disks, and modprobe is content with a kernel that has everything built in', async () => {
    assert.equal(await ssh('n1', 'lsblk -dno NAME,SIZE | tr -s " "'), 'ubda 2G\nubdb 1G');
    await ssh(
      'n1',
      'modprobe overlay && modprobe br_netfilter && nft add table ip t && nft add table inet t',
    );
    assert.match(await ssh('n1', 'grep "cpu MHz" /proc/cpuinfo'), /[1-9][0-9.]+$/);
  });

  test('a program that uses more pages than the host has mappings for goes on', async () => {
    assert.equal(await ssh('n1', `timeout 120 perl -e '${MANY_PAGES}'`), 'all read');
  });

  test('a program cannot read memory that it has given back', async () => {
    assert.equal(await ssh('n1', `perl -e '${PAGE_GIVEN_BACK}' 2>/dev/null; echo $?`), '135');
  });

  test('a copy of a process has the pages of the process', async () => {
    assert.equal(await ssh('n1', `perl -e '${PAGES_AT_ONCE}'`), 'abcd');
  });

  test('programs of the workstation run in the lab at its address, and machines reach them', async () => {
    const argv = insideLabArgv(await lab.insidePid(), [
      process.execPath,
      '-e',
      "require('net').createServer(s => { s.end('mirror'); process.exitCode = 0; }).listen(8080, '10.77.0.2').unref(); setTimeout(() => {}, 20000).unref(); process.stdout.write('ready'); setTimeout(() => process.exit(), 15000)",
    ]);
    const server = execFile(argv[0]!, argv.slice(1));
    await new Promise(resolve => server.stdout!.once('data', resolve));
    assert.equal(await ssh('n1', 'timeout 5 bash -c "cat </dev/tcp/workstation/8080"'), 'mirror');
    server.kill('SIGKILL');
  });

  test('the router tells the time', async () => {
    const client = `const socket = require('dgram').createSocket('udp4');
      const packet = Buffer.alloc(48); packet[0] = 0x23;
      socket.on('message', reply => { process.stdout.write(String(reply.readUInt32BE(40) - 2208988800)); socket.close(); });
      socket.send(packet, 123, '10.77.0.1');
      setTimeout(() => process.exit(1), 5000).unref();`;
    const told = Number(await inside(lab, [process.execPath, '-e', client]));
    assert.ok(Math.abs(told - Date.now() / 1000) < 5, String(told));
  });

  test('the network of the host is as it was', () => assert.equal(hostNetwork(), network));

  test('up again with the same plan changes nothing', async () => {
    const { pid } = (await machine('n1'))!;
    await lab.up({ plan });
    assert.equal((await machine('n1'))!.pid, pid);
  });

  test('up with another plan is refused while machines are on', async () => {
    const machines = plan.machines.map(each => ({ ...each, mac: '52:54:00:77:00:99' }));
    await assert.rejects(lab.up({ plan: { ...plan, machines } }), { code: 'refused', message: /n1 is on/ });
  });

  test('the console shows what the machine says, takes what is typed, and is left by its key', async () => {
    const [input, output] = [new PassThrough(), new PassThrough()];
    const session = attach(machinePaths(lab.paths, 'n1').console, input, output);
    let shown = '';
    output.on('data', bytes => {
      shown += bytes;
      if (/login: *$/.test(shown)) input.write(Buffer.from([LEAVE_KEY]));
    });
    input.write('\r');
    assert.equal(await session, 'left');
    assert.match(shown, /n1 login:/);
    assert.match(await readFile(machinePaths(lab.paths, 'n1').log, 'utf8'), /Reached target .*multi-user/);
  });

  test('the console of a machine that is not there is refused with which there are', async () => {
    await assert.rejects(lab.consoleOf('n9'), { code: 'usage', message: /no machine n9/, next: /n1/ });
  });

  test('a stick that is not there is refused at once with how to make one', async () => {
    const nowhere = { code: 'usage', message: /nowhere doesn't exist/, next: /kfs run os-stick/ };
    await assert.rejects(lab.stick('n1', join(folder, 'nowhere')), nowhere);
    await assert.rejects(lab.stick('n1', folder), { code: 'usage', message: /isn't the image of a stick/ });
  });

  test('a reader of the console who does not read does not hold the machine up', async () => {
    const deaf = createConnection(machinePaths(lab.paths, 'n1').console);
    deaf.pause();
    await ssh('n1', 'head -c 12000000 /dev/zero | tr "\\0" x >/dev/ttyS0');
    deaf.destroy();
  });

  test('a restart from inside is a restart', async () => {
    const before = await ssh('n1', 'cat /proc/sys/kernel/random/boot_id');
    await ssh('n1', 'systemctl reboot').catch(() => {});
    await eventually(async () => (await machine('n1'))!.starts >= 2, BOOT_LIMIT_MS);
    await lab.waitForSsh('n1', BOOT_LIMIT_MS);
    assert.notEqual(await ssh('n1', 'cat /proc/sys/kernel/random/boot_id'), before);
  });

  test('reset is a new start', async () => {
    const before = await ssh('n1', 'cat /proc/sys/kernel/random/boot_id');
    await lab.power('n1', 'reset');
    await lab.waitForSsh('n1', BOOT_LIMIT_MS);
    assert.notEqual(await ssh('n1', 'cat /proc/sys/kernel/random/boot_id'), before);
  });

  test('a power cut keeps what was synced and loses what was not', async () => {
    await ssh('n1', 'echo kept >/root/a; sync; echo lost >/root/b');
    await lab.power('n1', 'cut');
    assert.equal((await machine('n1'))!.power, 'off');
    assert.deepEqual(processes(`umid=n1 uml_dir=${lab.paths.run}`), []);
    await on('n1');
    assert.equal(await ssh('n1', 'cat /root/a'), 'kept');
    assert.equal(await ssh('n1', 'cat /root/b 2>/dev/null || true'), '');
  });

  test('saving or restoring under a machine that is on is refused', async () => {
    await assert.rejects(lab.save('s'), {
      code: 'refused',
      message: /n1 is on/,
      next: 'kfs lab power n1 off',
    });
    await assert.rejects(lab.restore('s'), { code: 'refused' });
    await assert.rejects(lab.wipe('n1'), { code: 'refused' });
  });

  test('the power button ends a machine in order, and a saved state comes back', async () => {
    await ssh('n1', 'echo saved >/root/c');
    await lab.power('n1', 'off');
    assert.equal((await machine('n1'))!.power, 'off');
    await mkdir(join(folder, 'journal'));
    await writeFile(join(folder, 'journal', 'j'), '1');
    await lab.save('s', [join(folder, 'journal')]);
    await on('n1');
    assert.equal(await ssh('n1', 'cat /root/c; echo changed >/root/c; sync'), 'saved');
    await lab.power('n1', 'cut');
    await writeFile(join(folder, 'journal', 'j'), '2');
    await lab.restore('s');
    assert.equal(await readFile(join(folder, 'journal', 'j'), 'utf8'), '1');
    await lab.up({ plan });
    await on('n1');
    assert.equal(await ssh('n1', 'cat /root/c'), 'saved');
  });

  test('two machines in one lab have each its own lease, and reach one another', async t => {
    const pair = testLab(t);
    await pair.boot(2);
    assert.match(await pair.ssh('n2', 'hostname; ip -br -4 address show vec0'), /^n2\n.* 10\.77\.0\.12\/24/);
    assert.equal(await pair.ssh('n1', 'timeout 10 bash -c "head -c 4 </dev/tcp/n2/22"'), 'SSH-');
  });

  test('a second lab from another folder has the same addresses and does not meet the first', async t => {
    const other = testLab(t);
    const twin = await planOf(folder, 1);
    twin.machines[0]!.name = 'twin';
    await other.lab.up({ plan: twin, settings: { image: await ensureTestImage(), ...SMALL } });
    await switchOn(other.lab, 'twin');
    assert.equal(await other.ssh('twin', 'hostname'), 'twin');
    assert.equal(await ssh('n1', 'hostname'), 'n1');
    await other.lab.down({ erase: true });
    assert.deepEqual(processes(other.lab.paths.root), []);
    assert.equal(await ssh('n1', 'hostname'), 'n1');
  });

  test('waiting for a machine that is off fails with what to do', async () => {
    await lab.power('n1', 'cut');
    await assert.rejects(lab.waitForSsh('n1', 5000), { code: 'lab-failed', next: /kfs lab power n1 on/ });
    await assert.rejects(lab.power('n9', 'on'), { code: 'usage', message: /no machine n9/, next: /n1/ });
  });

  test('when the keeper dies everything dies with it, and the next up finds nothing in its way', async () => {
    await lab.power('n1', 'on');
    assert.notDeepEqual(processes(lab.paths.run), []);
    process.kill(Number(await keeperPid(lab.paths)), 'SIGKILL');
    await eventually(() => processes(lab.paths.run).length === 0, 10_000);
    assert.deepEqual(await lab.status(), { up: false });
    await lab.up({ plan });
    assert.equal((await machine('n1'))!.power, 'off');
  });

  test('whoever removes the folder of a lab that is up has ended the lab', async () => {
    const removed = closedLab(join(folder, 'removed', 'lab'));
    await removed.up({ plan, settings: { image: await ensureTestImage(), ...SMALL } });
    await rm(join(folder, 'removed'), { recursive: true });
    await eventually(() => processes(removed.paths.run).length === 0, 30_000, 200);
    assert.equal(existsSync(removed.paths.run), false);
  });

  test('down leaves no process and no file outside of the lab', async () => {
    await lab.power('n1', 'on');
    await lab.down({ cut: true });
    assert.deepEqual(processes(lab.paths.root), []);
    assert.deepEqual(processes(lab.paths.run), []);
    assert.equal(existsSync(lab.paths.run), false);
    assert.equal(hostNetwork(), network);
  });
});
