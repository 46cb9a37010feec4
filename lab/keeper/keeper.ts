/**
 * The keeper of a lab: the one process that holds its namespaces, with the router and the machines as children.
 * It is started by `guard.sh` inside the namespaces; when it ends, for whatever reason, the kernel ends
 * everything in them. It takes orders on a socket.
 */
import {
  closeSync,
  existsSync,
  mkdirSync,
  openSync,
  readlinkSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { execa, execaSync, type Subprocess } from 'execa';
import { KfsError } from '../../base/errors.ts';
import { findProgram } from '../../base/host-packages.ts';
import { until } from '../../base/until.ts';
import { serveMirror } from '../../software/serve.ts';
import { Balance } from '../machine/balance.ts';
import { firewallRules } from '../network/firewall.ts';
import { bridgeBatch, dnsmasqConfig, routerPowerRules, tapBatch } from '../network/router.ts';
import { serveTime } from '../network/time.ts';
import { wayOut } from '../network/uplink.ts';
import { labPaths } from '../paths.ts';
import { readLaunch } from '../schemas.ts';
import type { LabMachine } from '../spec.ts';
import { RunningMachine } from './machine.ts';
import { type Answer, KEEPER_VERSION, type LabStatus, type Request } from './protocol.ts';
import { refusal, requestServer } from './server.ts';

const paths = labPaths(process.argv[2]!, process.argv[3]!);
const launch = readLaunch(paths);
const { plan, settings } = launch;
/** /proc belongs to the host, so this is the number by which the host knows us. */
const ownNumber = Number(readlinkSync('/proc/self'));

function command(argv: string[], input?: string): void {
  const program = findProgram(argv[0]!) ?? argv[0]!;
  const done = execaSync(program, argv.slice(1), { input: input ?? '', reject: false });
  if (!done.failed) return;
  const said = (done.stderr || done.shortMessage || '').trim();
  throw new KfsError('host-unsupported', `${argv.join(' ')} failed in the lab's namespace: ${said}`, {
    next: 'see what this host allows: kfs lab probe',
  });
}

function raiseNetwork(): void {
  command(['ip', '-batch', '-'], bridgeBatch(plan.network, plan.machines));
  if (launch.uplink.kind !== 'none') {
    command(['nft', '-f', '-'], firewallRules(plan));
    writeFileSync('/proc/sys/net/ipv4/ip_forward', '1');
  }
  startRouter();
}

let router: (Pick<Subprocess, 'kill'> & Promise<unknown>) | undefined;

/** Resolves when its port is free. */
async function stopRouter(): Promise<void> {
  const stopping = router;
  router = undefined;
  stopping?.kill();
  await stopping;
}

/** Gives leases and names to the machines that there are. */
function startRouter(): void {
  const config = join(paths.run, 'dnsmasq.conf');
  const leases = join(paths.run, 'leases');
  writeFileSync(
    config,
    dnsmasqConfig(plan.network, plan.machines, launch.uplink.dns, leases, settings.lease),
  );
  const file = join(paths.logs, 'router.log');
  // execa passes on any file descriptor, but its types know only those up to 9.
  const log = openSync(file, 'a') as 3;
  const argv = ['--no-daemon', '-C', config, '--pid-file='];
  const started = execa(findProgram('dnsmasq')!, argv, { stdio: ['ignore', log, log], reject: false });
  closeSync(log);
  router = started;
  void started.then(({ exitCode, signal }) => {
    if (router !== started) return;
    console.error(`the router (dnsmasq) ended with status ${exitCode ?? signal} (its log is ${file})`);
    process.exit(1);
  });
}

let isRouterOn = true;

function switchRouter(on: boolean): void {
  command(['nft', '-f', '-'], routerPowerRules(plan.network, on));
  isRouterOn = on;
}

/** Programs of the workstation that are run in here ask the lab's router for names. */
function useOwnNames(): void {
  const file = join(paths.run, 'resolv.conf');
  writeFileSync(file, `nameserver ${plan.network.router}\nsearch ${plan.network.domain}\n`);
  execaSync('mount', ['--bind', file, '/etc/resolv.conf'], { reject: false });
}

/** The workstation's address exists in here only, so what it serves is served from here. */
async function serveWorkstation(): Promise<void> {
  const { mirror } = settings;
  if (!mirror) return;
  mkdirSync(mirror, { recursive: true });
  await serveMirror(mirror, plan.network.workstation, plan.network.mirrorPort);
}

const machines = new Map<string, RunningMachine>();

const putUp = (spec: LabMachine, index: number): void =>
  void machines.set(spec.name, new RunningMachine(spec, index, launch, paths));

async function add({ machines: joining, withoutLeases, pc }: Request & { type: 'add' }): Promise<void> {
  launch.emulator = pc.emulator;
  settings.firmware = pc.firmware;
  const before = plan.machines.length;
  for (const nth of joining.keys()) command(['ip', '-batch', '-'], `${tapBatch(before + nth)}\n`);
  plan.machines.push(...joining);
  for (const [nth, spec] of joining.entries()) putUp(spec, before + nth);
  plan.network.withoutLeases = withoutLeases;
  await stopRouter();
  startRouter();
}

function machineOf(name: string): RunningMachine {
  const machine = machines.get(name);
  if (machine) return machine;
  const names = [...machines.keys()].join(', ');
  throw new KfsError('usage', `the lab has no machine ${name}`, {
    next: `use one of these: ${names}`,
  });
}

function labStatus(): LabStatus {
  const engine = launch.kernel?.release ?? (launch.emulator?.kvm ? 'KVM' : 'TCG');
  const list = [...machines.values()].map(machine => machine.status());
  const { backend } = settings;
  return {
    up: true,
    keeperVersion: KEEPER_VERSION,
    backend,
    engine,
    ...wayOut(launch.uplink, paths),
    closed: launch.uplink.closed === true,
    ...(!isRouterOn && { routerOff: true }),
    network: plan.network,
    machines: list,
  };
}

async function answer(request: Request): Promise<Answer> {
  if (request.type === 'power') await machineOf(request.name).act(request.action);
  if (request.type === 'cable') await machineOf(request.name).plugCable(request.plugged, request.blocked);
  if (request.type === 'router') switchRouter(request.on);
  if (request.type === 'add') await add(request);
  if (request.type === 'stick') plugStick(request.name, request.file);
  if (request.type === 'wait-off') await waitForOff(request.name, request.timeoutMs);
  if (request.type === 'wait') await waitForSsh(request.name, request.timeoutMs);
  if (request.type === 'freeze') freeze(request.limitMs);
  if (request.type === 'thaw') thaw();
  if (request.type === 'down') setImmediate(end);
  return { ok: true, status: labStatus() };
}

let frozen: NodeJS.Timeout | undefined;

function freeze(limitMs: number): void {
  for (const machine of machines.values()) machine.hold(true);
  clearTimeout(frozen);
  frozen = setTimeout(release, limitMs);
}

function release(): void {
  frozen = undefined;
  for (const machine of machines.values()) machine.hold(false);
}

function thaw(): void {
  const stillFrozen = frozen !== undefined;
  clearTimeout(frozen);
  release();
  if (stillFrozen) return;
  throw new KfsError('lab-failed', 'copying the disks took longer than the machines can pause', {
    next: 'try again when this host is less busy',
  });
}

/** A stick is one thing: it is in one machine at a time. */
function plugStick(name: string, file?: string): void {
  const machine = machineOf(name);
  const other = labStatus().machines.find(one => file && one.stick === file && one.name !== name);
  if (other) {
    throw new KfsError('refused', `the stick ${file} is in ${other.name}`, {
      next: `remove the stick first: kfs lab stick ${other.name}`,
    });
  }
  machine.plugStick(file);
}

async function waitForOff(name: string, timeoutMs: number): Promise<void> {
  const machine = machineOf(name);
  if (!(await until(() => machine.status().power === 'off', { timeout: timeoutMs, pause: 200 }))) {
    throw new KfsError('lab-failed', `${name} is still on after ${Math.round(timeoutMs / 1000)} s`, {
      next: `see what the machine is doing: kfs lab console ${name}`,
    });
  }
  const { ended } = machine.status();
  if (!ended) return;
  throw new KfsError('lab-failed', `${name} went off: ${ended}`, {
    next: `read its console log: ${join(paths.machines, name, 'console.log')}`,
  });
}

/** Gently: one connection that reads the greeting, then a pause; a server penalises those who break off in a hurry. */
async function waitForSsh(name: string, timeoutMs: number): Promise<void> {
  const machine = machineOf(name);
  const end = Date.now() + timeoutMs;
  while (Date.now() < end) {
    const { power, address, ended } = machine.status();
    if (power === 'off' && (ended || Date.now() > end - timeoutMs + 2000)) {
      throw new KfsError('lab-failed', `${name} is off: ${ended ?? "it hasn't been switched on"}`, {
        next: `switch the machine on (kfs lab power ${name} on), or read its console log: ${join(paths.machines, name, 'console.log')}`,
      });
    }
    if (await greets(address)) return;
    await sleep(200);
  }
  throw new KfsError('lab-failed', `${name} didn't respond to ssh within ${Math.round(timeoutMs / 1000)} s`, {
    next: `see how far the machine has started: kfs lab console ${name}`,
  });
}

function greets(address: string): Promise<boolean> {
  return new Promise(resolve => {
    const socket = connect({ host: address, port: 22, timeout: 1000 });
    const done = (result: boolean) => {
      socket.destroy();
      resolve(result);
    };
    socket.on('data', bytes => done(bytes.toString('latin1').startsWith('SSH-')));
    socket.on('timeout', () => done(false));
    socket.on('error', () => done(false));
    socket.on('close', () => resolve(false));
  });
}

function end(): void {
  for (const machine of machines.values()) void machine.act('cut');
  rmSync(paths.socket, { force: true });
  setTimeout(() => process.exit(0), 50);
}

const LOOK_MS = 5000;

/** Machines whose disks somebody has removed are of no use. A restore replaces the folder, so one look is not enough. */
function endWhenRemoved(): void {
  let missing = 0;
  setInterval(() => {
    missing = existsSync(paths.root) ? 0 : missing + 1;
    if (missing < 2) return;
    end();
    rmSync(paths.run, { recursive: true, force: true });
  }, LOOK_MS);
}

/** Until the lab ends. */
async function balanceMachines(): Promise<never> {
  for (const balance = new Balance(ownNumber); ; ) {
    await sleep(LOOK_MS);
    await balance.look();
  }
}

/** The socket appears last and whole: who can connect finds everything ready. */
async function begin(): Promise<void> {
  raiseNetwork();
  useOwnNames();
  serveTime(plan.network.router, undefined, settings.later);
  await serveWorkstation();
  plan.machines.forEach(putUp);
  const draft = `${paths.socket}.new`;
  requestServer(answer).listen(draft, () => renameSync(draft, paths.socket));
  endWhenRemoved();
  balanceMachines().catch((error: Error) => {
    console.error(`from now on, each machine stays on its processor: ${error.message}`);
  });
}

process.on('SIGTERM', end);
process.on('SIGINT', end);
writeFileSync(paths.keeperPid, String(ownNumber));
begin().catch(error => {
  console.error(`failed: ${JSON.stringify(refusal(error))}`);
  process.exit(1);
});
