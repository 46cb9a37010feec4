/** The lab: up, down, power, status, save and restore. What the command line and the runner use. */
import { existsSync } from 'node:fs';
import { mkdir, rm } from 'node:fs/promises';
import { dirname, join, relative, resolve } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { formatError, KfsError } from '../base/errors.ts';
import { replaceFile } from '../base/replace-file.ts';
import { until } from '../base/until.ts';
import { type Lock, type Report, shareLock, takeLock } from '../software/builder/cache.ts';
import { heldStill } from './checkpoints/running.ts';
import { type About, CheckpointStore, type StateParts } from './checkpoints/states.ts';
import { ensureDisks, needLabSpace, refuseOtherSizes, wipeDisks } from './disks.ts';
import { type Engine, engineOf, ensureFirmware } from './engine.ts';
import { resumeForwards } from './forwards.ts';
import { type Action, ask, KEEPER_VERSION, type LabStatus, notUp } from './keeper/protocol.ts';
import { keeperPid, reloadFirewall, startKeeper, stopKeeper } from './launch.ts';
import { readBootFile } from './machine/boot.ts';
import { refuseNoStick } from './machine/stick.ts';
import { CLOSED, chooseUplink } from './network/uplink.ts';
import { ensurePrograms } from './packages.ts';
import { type LabPaths, labPaths, machinePaths } from './paths.ts';
import { requireHost } from './probe.ts';
import { forgetRestore, restore, restoreCheckpoint } from './restore.ts';
import { removeSaveDrafts, save } from './saves.ts';
import { readSpec, type Spec } from './schemas.ts';
import { serversOf } from './servers.ts';
import {
  backendOf,
  checkPlan,
  firmwareOf,
  type LabMachine,
  type LabPlan,
  type LabSettings,
  pcsAmong,
  settled,
} from './spec.ts';
import { writeSsh } from './ssh.ts';

export type { Report } from '../software/builder/cache.ts';
export type { Action, LabStatus, MachineStatus } from './keeper/protocol.ts';

export interface UpOptions {
  plan: LabPlan;
  /** What is not given stays as it was at the last `up` of this lab, or has its default; see `settled`. */
  settings?: Partial<LabSettings>;
  /** Keep the machines that the lab had and this plan doesn't name: the plan in force is elsewhere, and may have them. */
  keepOthers?: boolean;
  /** Whether the lab is cut off from all other networks. Without it, the lab stays as it was. */
  closed?: boolean;
  report?: Report;
  signal?: AbortSignal;
}

/** Emptying a machine's disks takes no longer; a save does. */
const DISKS_PATIENCE_MS = 1000;

export class Lab {
  readonly paths: LabPaths;
  readonly #engineOf: typeof engineOf;

  /** `engine` builds the kernel or the emulator. A test that switches no machine on needs neither. */
  constructor(dir: string, engine = engineOf) {
    this.#engineOf = engine;
    this.paths = labPaths(dir);
  }

  /**
   * Brings network and machines into being; the machines stay off. Brings up what a crash left; on a lab that is up
   * with the same plan it does nothing.
   */
  async up(options: UpOptions): Promise<LabStatus> {
    const { report = () => {} } = options;
    await mkdir(this.paths.root, { recursive: true, mode: 0o700 });
    await using _lock = await takeLock(this.paths.upLock, 'the lab', options);
    await this.clearUp();
    const given = options.settings ?? {};
    const former = await this.spec().catch(() => undefined);
    const before = former?.settings;
    const settings = settled(before, given);
    const plan = former && options.keepOthers ? withOthers(options.plan, former.plan) : options.plan;
    refuseOtherSizes(this.paths, plan, before, given);
    checkPlan(plan, settings.backend);
    const spec: Spec = { plan, settings };
    const running = await this.currentStatus();
    const closed = options.closed ?? existsSync(this.paths.closed);
    if (running.up && closed !== running.closed)
      this.refuseWhileOn(running, `${closed ? 'closing' : 'opening'} the lab`);
    else if (running.up) {
      const updated = await this.update(running, spec, options);
      if (updated) return updated;
      this.refuseWhileOn(running, 'the plan or the settings changed');
    }
    if (closed) replaceFile(this.paths.closed, '');
    else await rm(this.paths.closed, { force: true });
    await requireHost();
    await ensurePrograms(report, options.signal);
    const engine = await this.#engineOf(settings.backend, plan.machines, report, options.signal);
    await stopKeeper(this.paths);
    await this.makeMachines(spec, engine);
    report({ phase: 'network', done: 0, total: 1, text: 'starting the network' });
    await startKeeper(this.paths, { ...spec, uplink: closed ? CLOSED : chooseUplink(), ...engine });
    writeSsh(this.paths, plan.machines);
    this.remember(spec);
    await this.resumeServers(report);
    report({ phase: 'network', done: 1, total: 1, text: 'the network is up' });
    return (await ask(this.paths.socket, { type: 'status' }))!;
  }

  /** The lab works without them, and the command that switches one on again needs a lab that is up. */
  private async resumeServers(report: Report): Promise<void> {
    const keeper = await this.insidePid();
    const tell = (error: unknown) =>
      report({ phase: 'servers', done: 1, total: 1, text: formatError(error) });
    for (const server of serversOf(this.paths)) await server.resume(keeper).catch(tell);
    await Promise.all(resumeForwards(this.paths, keeper).map(resumed => resumed.catch(tell)));
  }

  /** Adapts a running lab to `spec`. Returns undefined if that takes a restart. */
  private async update(running: LabStatus, spec: Spec, options: UpOptions): Promise<LabStatus | undefined> {
    const joining = await this.joining(spec);
    if (!joining) return undefined;
    if (running.uplink !== 'none') await reloadFirewall(await this.insidePid(), spec.plan);
    return (await this.sameAs(spec)) ? running : this.add(spec, joining, options);
  }

  /**
   * Machines that the plan has at its end, and the lab that is up has not. Undefined if more differs than these,
   * whether the router gives addresses, the cluster's ranges, and the firmware for the first PC.
   */
  private async joining(spec: Spec): Promise<LabMachine[] | undefined> {
    const before = await this.spec();
    const count = before.plan.machines.length;
    const hasPc = pcsAmong(before.plan.machines, before.settings.backend).length > 0;
    const fixed = ({ plan, settings }: Spec) => {
      const network = { ...plan.network, withoutLeases: undefined };
      return {
        settings: hasPc ? settings : { ...settings, firmware: undefined },
        plan: { network, machines: plan.machines.slice(0, count) },
      };
    };
    return sameJson(fixed(before), fixed(spec)) ? spec.plan.machines.slice(count) : undefined;
  }

  /** The machines that are there go on meanwhile. */
  private async add(spec: Spec, joining: LabMachine[], { report, signal }: UpOptions): Promise<LabStatus> {
    const engine = await this.#engineOf(spec.settings.backend, spec.plan.machines, report, signal);
    await this.makeMachines(spec, engine);
    const { withoutLeases } = spec.plan.network;
    const pc = { emulator: engine.emulator, firmware: spec.settings.firmware };
    const status = await ask(this.paths.socket, { type: 'add', machines: joining, withoutLeases, pc });
    writeSsh(this.paths, spec.plan.machines);
    this.remember(spec);
    return status!;
  }

  /** Pulls a machine's network cable out, or plugs it in. A `blocked` port has a carrier, but forwards nothing. */
  async cable(name: string, plugged: boolean, blocked = false): Promise<void> {
    await this.currentStatus();
    await ask(this.paths.socket, { type: 'cable', name, plugged, blocked });
  }

  async router(on: boolean): Promise<void> {
    await this.currentStatus();
    await ask(this.paths.socket, { type: 'router', on });
  }

  /**
   * Shuts the machines down (or pulls the plug, with `cut`), then ends everything. The disks stay; `erase`
   * removes machines and settings too.
   */
  async down(options: { erase?: boolean; cut?: boolean } = {}): Promise<void> {
    const on = machinesOn(await this.status()).filter(machine => machine.power === 'on');
    if (!options.cut && !options.erase) await Promise.all(on.map(machine => this.power(machine.name, 'off')));
    await stopKeeper(this.paths);
    if (options.erase && existsSync(this.paths.root)) await this.erase();
  }

  private async erase(): Promise<void> {
    const { machines, spec, logs, restoring, sshConfig, connect } = this.paths;
    await using _lock = await takeLock(this.paths.disksLock, 'a saved state');
    for (const path of [restoring, machines, spec, logs, sshConfig, connect]) {
      await rm(path, { recursive: true, force: true });
    }
    await this.clearUp();
  }

  /** What a save or a restore that was killed has left. Wants a lock of theirs. */
  private async clearUp(): Promise<void> {
    await forgetRestore(this.paths);
    await removeSaveDrafts(this.paths);
  }

  /** For work on disks: no other such work goes on meanwhile, and no machine is switched on. */
  private async lockDisks(report?: Report): Promise<AsyncDisposable> {
    await mkdir(this.paths.root, { recursive: true, mode: 0o700 });
    await using locks = new AsyncDisposableStack();
    locks.use(await takeLock(this.paths.upLock, 'the lab', { report }));
    locks.use(await takeLock(this.paths.disksLock, 'a saved state'));
    return locks.move();
  }

  async status(): Promise<LabStatus | { up: false }> {
    if (!(await keeperPid(this.paths))) return { up: false };
    return (await ask(this.paths.socket, { type: 'status' }).catch(() => undefined)) ?? { up: false };
  }

  /** Refuses a keeper of another version. */
  private async currentStatus(): Promise<LabStatus | { up: false }> {
    const status = await this.status();
    if (!status.up || status.keeperVersion === KEEPER_VERSION) return status;
    throw new KfsError('lab-failed', 'another edition of kfs started this lab', {
      next: 'restart the lab: kfs lab down && kfs lab up',
    });
  }

  /** To switch on is refused while disks are being saved or restored. */
  async power(name: string, action: Action): Promise<void> {
    const starts = (action === 'on' || action === 'reset') && existsSync(this.paths.root);
    await using _lock = starts ? await this.shareDisks(name, action) : undefined;
    await ask(this.paths.socket, { type: 'power', name, action });
  }

  private async shareDisks(name: string, action: Action): Promise<Lock> {
    const lock = await until(() => shareLock(this.paths.disksLock), {
      timeout: DISKS_PATIENCE_MS,
      pause: 100,
    });
    if (lock) return lock;
    throw new KfsError('refused', `${name} stays off while the lab's disks are being saved or restored`, {
      next: `try again after that: kfs lab power ${name} ${action}`,
    });
  }

  /** Socket of a machine's serial console: throws when the lab is not up, or has no such machine. */
  async consoleOf(name: string): Promise<string> {
    const status = await this.status();
    if (!status.up) throw notUp();
    const names = status.machines.map(machine => machine.name);
    if (names.includes(name)) return machinePaths(this.paths, name).console;
    throw new KfsError('usage', `the lab has no machine ${name}`, {
      next: `use one of these: ${names.join(', ')}`,
    });
  }

  /** Plugs a stick (an image file) into a machine, or pulls it out when none is named. */
  async stick(name: string, file?: string): Promise<void> {
    if (file) await refuseNoStick(name, resolve(file), 'usage');
    await ask(this.paths.socket, { type: 'stick', name, file: file ? resolve(file) : undefined });
  }

  /** Resolves when the machine has switched itself off. */
  async waitForOff(name: string, timeoutMs: number): Promise<void> {
    await ask(this.paths.socket, { type: 'wait-off', name, timeoutMs });
  }

  /** Resolves when the machine's ssh server greets. */
  async waitForSsh(name: string, timeoutMs: number): Promise<void> {
    await ask(this.paths.socket, { type: 'wait', name, timeoutMs });
  }

  /** Process number for `insideLabArgv`. */
  async insidePid(): Promise<string> {
    const pid = await keeperPid(this.paths);
    if (pid) return pid;
    throw notUp();
  }

  /** Empties the disks of a machine that is off: as from the factory. */
  async wipe(name: string, { dataOnly = false } = {}): Promise<void> {
    await this.spec();
    await using _locks = await this.lockDisks();
    await this.clearUp();
    const { plan, settings } = await this.spec();
    const machine = plan.machines.find(candidate => candidate.name === name);
    if (!machine) throw new KfsError('usage', `the lab has no machine ${name}`, { next: 'kfs lab status' });
    const on = machinesOn(await this.status()).some(other => other.name === name);
    if (on) throw new KfsError('refused', `${name} is on`, { next: `kfs lab power ${name} off` });
    await wipeDisks(machine, machinePaths(this.paths, name), settings, dataOnly);
  }

  /** Saves the disks, with files and folders that the caller names; `whole`: they are all of the state around. */
  async save(name: string, folders: string[] = [], whole = false, report?: Report): Promise<void> {
    await using _locks = await this.lockDisks(report);
    this.refuseWhileOn(await this.status(), `saving ${name}`);
    await this.clearUp();
    await save(this.paths, name, folders, whole);
  }

  /**
   * Refused while any machine is on. The lab is down afterwards: what was saved may have other machines. For `folders`
   * and `present` see `restore.ts`.
   */
  async restore(
    name: string,
    folders: string[] = [],
    present: string[] = [],
    report?: Report,
  ): Promise<void> {
    await using _locks = await this.lockDisks(report);
    this.refuseWhileOn(await this.status(), `restoring ${name}`);
    await stopKeeper(this.paths);
    await removeSaveDrafts(this.paths);
    await restore(this.paths, name, folders, present);
  }

  /**
   * Saves all disks and the state folder around the lab as they are at one moment. Machines that are on go on, after
   * seconds in which they stood still; what they had not flushed is not in it, as after a power cut.
   */
  async saveCheckpoint(
    name: string,
    about: About,
    parts: StateParts,
    states = new CheckpointStore(),
    signal?: AbortSignal,
  ): Promise<void> {
    await using _locks = await this.lockDisks();
    await this.clearUp();
    const root = dirname(this.paths.root);
    const disks = relative(root, this.paths.machines);
    const still = (copy: () => Promise<void>) => heldStill(this.paths, copy);
    await states.save(name, about, { ...parts, root, disks, still }, signal);
  }

  /** Restores a checkpoint: machines that are on lose their power, and all are off then. `present`: see `restore.ts`. */
  async restoreCheckpoint(
    name: string,
    present: string[],
    states = new CheckpointStore(),
    settle: (folder: string) => Promise<void> = async () => {},
  ): Promise<void> {
    await using _locks = await this.lockDisks();
    for (const machine of machinesOn(await this.currentStatus())) await this.power(machine.name, 'cut');
    await restoreCheckpoint(this.paths, states, name, dirname(this.paths.root), present, settle);
  }

  private refuseWhileOn(status: LabStatus | { up: false }, what: string): void {
    const on = machinesOn(status);
    if (on.length === 0) return;
    const names = on.map(machine => machine.name).join(', ');
    throw new KfsError('refused', `${what}: ${names} ${on.length === 1 ? 'is' : 'are'} on`, {
      next: on.map(machine => `kfs lab power ${machine.name} off`).join('; '),
    });
  }

  async spec(): Promise<Spec> {
    const spec = readSpec(this.paths);
    if (spec) return spec;
    throw new KfsError('lab-failed', 'this state directory has no lab yet', { next: 'kfs lab up' });
  }

  private async sameAs(spec: Spec): Promise<boolean> {
    const parts = ({ plan, settings }: Spec) => [plan.network, plan.machines, settings];
    return sameJson(parts(await this.spec()), parts(spec));
  }

  private remember(spec: Spec): void {
    replaceFile(this.paths.spec, JSON.stringify(spec));
  }

  private async makeMachines({ plan, settings }: Spec, engine: Engine): Promise<void> {
    const clone = settings.image ? (await readBootFile(settings.image)).clone : undefined;
    const from = clone ? join(settings.image!, clone) : undefined;
    await needLabSpace(this.paths.root, plan.machines.length * 2 * 2 ** 30, 'the lab');
    for (const machine of plan.machines) {
      const files = machinePaths(this.paths, machine.name);
      await ensureDisks(machine, files, settings, from);
      if (backendOf(machine, settings.backend) === 'qemu')
        await ensureFirmware(engine.emulator!, firmwareOf(machine, settings.firmware), files.firmware);
    }
  }
}

/** Also those that are shutting down. */
const machinesOn = (status: LabStatus | { up: false }) =>
  status.up ? status.machines.filter(({ power }) => power !== 'off') : [];

/** Neither the order of fields nor undefined ones make a difference. */
const sameJson = (one: object, other: object): boolean =>
  isDeepStrictEqual(JSON.parse(JSON.stringify(one)), JSON.parse(JSON.stringify(other)));

/** The plan, with the machines of another one that it doesn't name at its end. */
function withOthers(plan: LabPlan, other: LabPlan): LabPlan {
  const names = new Set(plan.machines.map(({ name }) => name));
  const others = other.machines.filter(({ name }) => !names.has(name));
  return { ...plan, machines: [...plan.machines, ...others] };
}

/** True when a lab was brought up in this folder before. */
export const labExists = (dir: string): boolean => existsSync(labPaths(dir).spec);
