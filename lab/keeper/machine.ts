/** One machine of a running lab: its power, its process, its console. */
import { setTimeout as sleep } from 'node:timers/promises';
import { execa, execaSync, type Subprocess } from 'execa';
import { KfsError } from '../../base/errors.ts';
import { findProgram } from '../../base/host-packages.ts';
import { type Boot, decideBoot } from '../machine/boot.ts';
import { SharedMemory } from '../machine/memory.ts';
import { onOneProcessor } from '../machine/processor.ts';
import { qemuArgv, qemuCarrier, qemuPowerButton } from '../machine/qemu.ts';
import { type Hardware, umlArgv, umlCarrier, umlPowerButton } from '../machine/uml.ts';
import { modelOf } from '../models.ts';
import { BRIDGE, tapName } from '../network/router.ts';
import { type LabPaths, type MachinePaths, machinePaths } from '../paths.ts';
import { type Backend, backendOf, firmwareOf, type LabMachine } from '../spec.ts';
import { Console } from './console.ts';
import type { Action, Launch, MachineStatus } from './protocol.ts';

/** How long an orderly shutdown may take. */
const OFF_LIMIT_MS = 120_000;
/** A system that has just come up may not listen to its power button yet: a person would press again. */
const PRESS_AGAIN_MS = 10_000;
/** Starts in this time that make a restart a loop. */
const LOOP = { starts: 5, withinMs: 60_000 };

/** A keeper has one lab, whose machines all draw on this. */
const sharedMemory = new SharedMemory();

export class RunningMachine {
  readonly console: Console;
  private child: Pick<Subprocess, 'pid'> | undefined;
  private gone: Promise<void> = Promise.resolve();
  private power: MachineStatus['power'] = 'off';
  private boot: Boot | undefined;
  private since = new Date();
  private starts: number[] = [];
  private ended: string | undefined;
  private stick: string | undefined;
  private frozen = false;
  private unplugged = false;
  private blocked = false;
  /** False once someone wants it off: then its end is not a restart. */
  private wanted = false;
  private queue: Promise<unknown> = Promise.resolve();
  private readonly spec: LabMachine;
  private readonly backend: Backend;
  private readonly index: number;
  private readonly launch: Launch;
  private readonly paths: LabPaths;
  private readonly files: MachinePaths;

  constructor(spec: LabMachine, index: number, launch: Launch, paths: LabPaths) {
    this.spec = spec;
    this.backend = backendOf(spec, launch.settings.backend);
    this.index = index;
    this.launch = launch;
    this.paths = paths;
    this.files = machinePaths(paths, spec.name);
    this.console = new Console(this.files.log, this.files.console);
  }

  status(): MachineStatus {
    const { name, address, mac } = this.spec;
    return {
      name,
      address,
      mac,
      power: this.power,
      since: this.since.toISOString(),
      starts: this.starts.length,
      ...(this.power !== 'off' && this.boot ? { from: this.boot.from } : {}),
      ...(this.child?.pid ? { pid: this.child.pid } : {}),
      ...(this.stick ? { stick: this.stick } : {}),
      ...(this.frozen ? { frozen: true as const } : {}),
      ...(this.unplugged ? { unplugged: true as const } : {}),
      ...(this.blocked ? { blocked: true as const } : {}),
      ...(this.ended ? { ended: this.ended } : {}),
    };
  }

  /** Plugs a stick in, or pulls it out: to be seen at the next power-on. */
  plugStick(file?: string): void {
    this.console.note(file ? `stick plugged in: ${file}` : 'stick removed');
    this.stick = file;
  }

  /** Without its cable, the machine's card isn't in the router's switch and has no carrier. */
  async plugCable(plugged: boolean, blocked = false): Promise<void> {
    const port = plugged && !blocked ? ['master', BRIDGE] : ['nomaster'];
    const argv = ['link', 'set', tapName(this.index), ...port];
    const { failed, stderr } = execaSync(findProgram('ip')!, argv, { reject: false });
    if (failed)
      throw new KfsError('lab-failed', `the cable of ${this.spec.name}: ${stderr.trim()}`, {
        next: 'kfs lab status',
      });
    this.unplugged = !plugged;
    this.blocked = blocked;
    this.console.note(plugged ? 'network cable plugged in' : 'network cable pulled out');
    await this.setCarrier();
  }

  /** A frozen QEMU doesn't answer, so it's told when it thaws. One that has just started doesn't listen yet. */
  private async setCarrier(): Promise<void> {
    const { child, paths, spec } = this;
    if (this.backend === 'uml') return umlCarrier(paths.run, spec.name, !this.unplugged);
    while (child?.pid && this.child === child && !this.frozen) {
      try {
        if (modelOf(spec)?.hasSpareCard) await qemuCarrier(paths.run, spec.name, false, 'spare');
        return await qemuCarrier(paths.run, spec.name, !this.unplugged);
      } catch (error) {
        if (!(error as NodeJS.ErrnoException).syscall) throw error;
        await sleep(50);
      }
    }
  }

  /** One press of the button after another; `cut` and `reset` do not wait for an orderly shutdown to end. */
  act(action: Action): Promise<void> {
    if (action === 'cut') return this.cut('power cut');
    if (action === 'freeze' || action === 'thaw') return this.freeze(action === 'freeze');
    if (action === 'reset' && this.power === 'stopping') this.kill();
    const next = this.queue.then(() => this[action]());
    this.queue = next.catch(() => {});
    return next;
  }

  /** Stops it between two instructions, or lets it go on: for its clock, time has passed. */
  hold(still: boolean): void {
    if (!this.frozen) this.signal(still ? 'SIGSTOP' : 'SIGCONT');
  }

  /** As a kernel that hangs: it is on and does nothing. */
  private async freeze(frozen: boolean): Promise<void> {
    if (!this.child)
      throw new KfsError('refused', `${this.spec.name} is off`, {
        next: `kfs lab power ${this.spec.name} on`,
      });
    this.console.note(frozen ? 'frozen' : 'thawed');
    this.signal(frozen ? 'SIGSTOP' : 'SIGCONT');
    this.frozen = frozen;
    await this.setCarrier();
  }

  private async on(): Promise<void> {
    if (this.child) return;
    this.wanted = true;
    this.ended = undefined;
    this.starts = [];
    await this.start();
  }

  private async off(): Promise<void> {
    if (!this.child) return this.cut('power cut');
    this.wanted = false;
    this.change('stopping');
    const limit = Date.now() + OFF_LIMIT_MS;
    while (Date.now() < limit) {
      await this.pressPowerButton();
      if (await this.goneWithin(PRESS_AGAIN_MS)) return;
    }
    this.change('on');
    this.wanted = true;
    const { name } = this.spec;
    throw new KfsError('lab-failed', `${name} didn't shut down within ${OFF_LIMIT_MS / 1000} s`, {
      next: `look at its console (kfs lab console ${name}), or cut its power: kfs lab power ${name} cut`,
    });
  }

  private async pressPowerButton(): Promise<void> {
    this.console.note('power button pressed');
    const press = this.backend === 'uml' ? umlPowerButton : qemuPowerButton;
    await press(this.paths.run, this.spec.name).catch((error: Error) => this.console.note(error.message));
  }

  private async goneWithin(ms: number): Promise<boolean> {
    const timer = new AbortController();
    const late = sleep(ms, false, { signal: timer.signal }).catch(() => false);
    const gone = await Promise.race([this.gone.then(() => true), late]);
    timer.abort();
    return gone;
  }

  private async cut(note: string): Promise<void> {
    this.wanted = false;
    if (!this.child) return this.power === 'off' ? undefined : this.change('off');
    this.console.note(note);
    this.kill();
    await this.gone;
  }

  private async reset(): Promise<void> {
    await this.cut('reset');
    await this.on();
  }

  /** Nothing is flushed. */
  private kill(): void {
    this.signal('SIGKILL');
  }

  /** To the machine and the helpers that it started: they share its process group. */
  private signal(signal: NodeJS.Signals): void {
    if (!this.child?.pid) return;
    try {
      process.kill(-this.child.pid, signal);
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'ESRCH') throw error;
    }
  }

  private async start(): Promise<void> {
    const { launch, files, spec } = this;
    const context = { machine: spec, network: launch.plan.network, disk: files.disk(0), scratch: files.root };
    const { image } = launch.settings;
    this.boot = await decideBoot({ ...context, stick: this.stick, image, loader: this.backend === 'uml' });
    if (!this.wanted) return; // the plug was pulled meanwhile
    const { argv, env } = this.commandLine(this.boot);
    const child = execa(argv[0]!, argv.slice(1), {
      cwd: this.paths.run,
      env,
      buffer: false,
      reject: false,
      detached: true,
    });
    this.child = child;
    this.starts.push(Date.now());
    this.console.plug(child.stdout, child.stdin);
    child.stderr.on('data', (bytes: Buffer) => this.console.note(bytes.toString().trimEnd()));
    this.change('on');
    this.gone = new Promise(resolve => {
      if (!child.pid)
        void child.then(({ originalMessage }) => {
          this.ended = originalMessage;
          this.over(child, resolve);
        });
      // The result would also wait for the end of the output, which the kernel's helper processes hold open.
      child.nodeChildProcess.on('exit', (status, signal) => {
        this.kill(); // helpers that outlive the kernel
        // A PC restarts without ending its emulator, and may have no serial console on which to say that it's off.
        const isOff = this.backend === 'qemu' && !this.boot?.kernel && status === 0;
        if (this.wanted && !isOff) this.ended = howItEnded(this.console.recent, status, signal);
        this.over(child, resolve);
      });
    });
    await this.setCarrier();
  }

  private over(child: Pick<Subprocess, 'pid'>, resolve: () => void): void {
    if (this.child !== child) return;
    this.child = undefined;
    sharedMemory.release(this.spec.name);
    this.frozen = false;
    this.console.unplug();
    if (this.wanted && this.ended === RESTART) {
      this.ended = undefined;
      this.queue = this.queue.then(() => this.again());
    } else {
      this.wanted = false;
      this.change('off');
    }
    resolve();
  }

  /** While it restarts it counts as on: nobody has switched it off. */
  private async again(): Promise<void> {
    if (!this.wanted) return;
    const recent = this.starts.filter(at => Date.now() - at < LOOP.withinMs);
    if (recent.length >= LOOP.starts) this.ended = `it restarted ${recent.length} times in a minute`;
    else await this.start().catch((error: Error) => this.note(error));
    if (!this.ended) return;
    this.wanted = false;
    this.change('off');
  }

  private note(error: Error): void {
    this.ended = error.message;
    this.console.note(error.message);
  }

  private commandLine(boot: Boot): { argv: string[]; env: Record<string, string> } {
    const { launch, files, spec, paths } = this;
    const count = 1 + spec.data.length;
    const hardware: Hardware = {
      name: spec.name,
      mac: spec.mac,
      tap: tapName(this.index),
      router: launch.plan.network.router,
      memory: launch.settings.memory,
      run: paths.run,
      disks: Array.from({ length: count }, (_, index) => files.disk(index)),
      stick: this.stick,
      quirks: launch.settings,
    };
    if (this.backend === 'uml') {
      return {
        argv: [...onOneProcessor(launch.kernel!.linux), ...umlArgv(launch.kernel!, hardware, boot)],
        env: { TMPDIR: sharedMemory.reserve(spec.name, launch.settings.memory) ?? files.root },
      };
    }
    const pc = {
      ...hardware,
      vars: files.firmware,
      firmware: firmwareOf(spec, launch.settings.firmware),
      model: modelOf(spec),
    };
    return { argv: qemuArgv(launch.emulator!, pc, boot), env: launch.emulator!.env };
  }

  private change(power: MachineStatus['power']): void {
    this.power = power;
    this.since = new Date();
  }
}

const RESTART = 'it restarted';

/** Both emulators end alike on a restart and on a shutdown: the kernel's last words tell which it was. */
function howItEnded(recent: string, status: number | null, signal: string | null): string | undefined {
  const last = recent.slice(-2048);
  if (/reboot: Restarting system/.test(last)) return RESTART;
  if (/reboot: (Power down|System halted)|Power off|System halted/.test(last)) return undefined;
  const panic = last.match(/Kernel panic[^\r\n]*/)?.[0];
  return (
    panic ??
    `its emulator ended unexpectedly (${signal ?? `status ${status}`}), and the console log may say why`
  );
}
