/** `kfs lab …`. Knows where the lab's folder and the plan are only by what it is told. */

import { existsSync } from 'node:fs';
import { mkdir, writeFile } from 'node:fs/promises';
import { dirname, join, relative } from 'node:path';
import { type Command, Option } from 'commander';
import { KfsError } from '../../../../base/errors.ts';
import { findProgram } from '../../../../base/host-packages.ts';
import { attach } from '../../../../lab/attach.ts';
import { ensureTestImage } from '../../../../lab/image/test-image.ts';
import { ACTIONS, type Action } from '../../../../lab/keeper/protocol.ts';
import { Lab, type LabStatus, type Report } from '../../../../lab/lab.ts';
import { readBootFile } from '../../../../lab/machine/boot.ts';
import { probe } from '../../../../lab/probe.ts';
import { type Quirks, refuseQuirks } from '../../../../lab/quirks.ts';
import { listSaves } from '../../../../lab/saves.ts';
import {
  BACKENDS,
  type Backend,
  FIRMWARES,
  type Firmware,
  type LabSettings,
  proposePlan,
  readPlan,
} from '../../../../lab/spec.ts';
import { insideLabArgv } from '../../../../lab/ssh.ts';
import { handTerminal } from '../../terminal/foreground.ts';
import { printProbe, printStatus, reporter } from './print.ts';
import { addQuirks, whole } from './quirks.ts';

/** What the command line around this one knows. */
export interface Surroundings {
  /** The lab's folder. */
  dir: string;
  /** The plan's file, which need not exist. */
  plan: string;
  /** The plan in force is elsewhere, and may have more machines. */
  planIsHandedOver: boolean;
  json: boolean;
  /** The reader's private key, if there is one. */
  key: string;
  /** Where host keys are pinned. */
  knownHosts: string;
  /** Rendered from the plan, once there is one: login user, key and pinned host keys of an installed machine. */
  sshConfig: string;
  /** Folder to serve to the machines. */
  mirror: string;
  /** What is saved and restored with the disks when nothing else is named. */
  state: {
    /** Absolute paths of what there is of it now. */
    present(): string[];
    /** Throws while something works with it; until the release nothing can. */
    hold(): { release(): void };
  };
}
type Around = (command: Command) => Surroundings;

export function registerLab(program: Command, around: Around): Command {
  const lab = program
    .command('lab')
    .description('run machines made of software, to follow the book without hardware');
  registerLife(lab, around);
  registerMachines(lab, around);
  registerSaves(lab, around);
  lab
    .command('probe')
    .description("show what this host allows, what it doesn't, and what you can do about it")
    .action((_options, command: Command) => printProbe(probe(), around(command).json));
  return lab;
}

interface UpFlags extends Quirks {
  machines?: number;
  backend?: Backend;
  firmware?: Firmware;
  memory?: number;
  disk?: number;
  data?: number;
  image?: string;
  closed?: boolean;
  power: boolean;
}

function registerLife(lab: Command, around: Around): void {
  const command = lab
    .command('up')
    .description('start the network and the machines')
    .option('--machines <n>', 'number of machines, if there is no plan yet', whole(1, 60))
    .addOption(
      new Option(
        '--backend <name>',
        'uml for fast machines whose kernel is a process, or qemu for a PC with firmware',
      ).choices(BACKENDS),
    )
    .addOption(new Option('--firmware <name>', 'firmware of a qemu machine').choices(FIRMWARES))
    .option('--memory <MiB>', 'memory of each machine (default: 2560)', whole(256, 65536))
    .option('--disk <GiB>', 'size of new system disks (default: 32)', whole(2, 4096))
    .option('--data <GiB>', 'size of new data disks (default: 10)', whole(1, 4096))
    .option(
      '--image <dir>',
      'what the machines boot: a directory with boot.json, "test" for a small Debian, or "none" (the next `up` uses it again)',
    )
    .option('--closed', 'forward nothing to other networks, and resolve no outside name (until --no-closed)')
    .option('--no-closed', 'let the machines reach public addresses again')
    .option('--no-power', "don't switch the machines on")
    .action(async (flags: UpFlags, command: Command) => up(around(command), flags));
  addQuirks(command);
  lab
    .command('down')
    .description('shut the machines down, and end the lab (the disks stay)')
    .option('--cut', "cut the machines' power instead of shutting down")
    .option('--erase', 'also delete the machines, disks, and settings (saved states stay)')
    .action(async (flags: { cut?: boolean; erase?: boolean }, command: Command) => {
      await new Lab(around(command).dir).down(flags);
    });
  lab
    .command('status')
    .description('show what runs, and why a machine is off')
    .action(async (_options, command: Command) => {
      const { dir, json } = around(command);
      printStatus(await new Lab(dir).status(), json);
    });
}

async function up(where: Surroundings, flags: UpFlags): Promise<void> {
  const lab = new Lab(where.dir);
  const report = reporter(where.json);
  const { power, machines, image, closed, ...rest } = flags;
  const before = await lab.spec().catch(() => undefined);
  if (!existsSync(where.plan)) {
    const sshConfig = relative(dirname(where.plan), lab.paths.sshConfig);
    await mkdir(dirname(where.plan), { recursive: true });
    const backend = flags.backend ?? before?.settings.backend ?? 'uml';
    await writeFile(where.plan, proposePlan(machines ?? 1, backend, sshConfig));
    report({ phase: 'plan', done: 1, total: 1, text: `wrote ${where.plan}` });
  } else if (machines !== undefined) {
    const known = (await readPlan(where.plan)).machines.length;
    if (known !== machines) {
      throw new KfsError('usage', `the plan ${where.plan} has ${known} machines, not ${machines}`, {
        next:
          known < machines
            ? `kfs plan add ${machines - known}, then \`kfs lab up\``
            : 'change the plan, or use another state directory: kfs --state DIR lab up',
      });
    }
  }
  const settings: Partial<LabSettings> = { ...rest, mirror: where.mirror };
  refuseQuirks(flags, flags.backend ?? before?.settings.backend ?? 'uml');
  if (image) settings.image = await imageFolder(image, report);
  const plan = await readPlan(where.plan);
  const status = await lab.up({ plan, keepOthers: where.planIsHandedOver, settings, closed, report });
  if (power) await powerOnReady(lab, status, report);
  printStatus(await lab.status(), where.json);
}

async function imageFolder(image: string, report: Report): Promise<string | undefined> {
  if (image === 'none') return undefined;
  return image === 'test' ? ensureTestImage(report) : image;
}

/** Switches on what has something to boot without an installation, and waits until all of them answer. */
async function powerOnReady(lab: Lab, status: LabStatus, report: Report): Promise<void> {
  const { settings } = await lab.spec();
  if (!settings.image || !(await readBootFile(settings.image)).clone) return;
  const total = status.machines.length;
  let done = 0;
  report({ phase: 'machines', done, total, text: 'switching on' });
  await Promise.all(
    status.machines.map(async ({ name }) => {
      await lab.power(name, 'on');
      await lab.waitForSsh(name, 300_000);
      done += 1;
      report({ phase: 'machines', done, total, text: `${name} answers` });
    }),
  );
}

function registerMachines(lab: Command, around: Around): void {
  lab
    .command('power <name> <action>')
    .description(
      "press a machine's power button: on, off (shut down in order), cut (cut the power), or reset (restart); freeze stops it as if its kernel hung, until thaw",
    )
    .action(async (name: string, action: string, _options, command: Command) => {
      if (!(ACTIONS as readonly string[]).includes(action)) {
        throw new KfsError('usage', `there is no action ${action}`, {
          next: `use one of these: ${ACTIONS.join(', ')}`,
        });
      }
      await new Lab(around(command).dir).power(name, action as Action);
    });
  lab
    .command('cable <name> <out|in>')
    .description("pull a machine's network cable out, or plug it in")
    .action(async (name: string, way: string, _options, command: Command) => {
      if (way !== 'out' && way !== 'in')
        throw new KfsError('usage', `a cable is in or out, not ${way}`, {
          next: `kfs lab cable ${name} out`,
        });
      await new Lab(around(command).dir).cable(name, way === 'in');
    });
  lab
    .command('stick <name> [image]')
    .description(
      'plug in an image file as a USB stick, or remove the stick (takes effect at the next power-on)',
    )
    .action(async (name: string, image: string | undefined, _options, command: Command) => {
      await new Lab(around(command).dir).stick(name, image);
    });
  lab
    .command('console <name>')
    .description('open the serial console (leave it with Ctrl-])')
    .action(async (name: string, _options, command: Command) => {
      const socket = await new Lab(around(command).dir).consoleOf(name);
      process.stderr.write(`console of ${name} (leave it with Ctrl-])\r\n`);
      const how = await attach(socket, process.stdin, process.stdout);
      process.stderr.write(`\r\n${how === 'left' ? 'left' : 'ended'} the console of ${name}\n`);
    });
  lab
    .command('ssh <name> [command...]')
    .description('log in to a machine, or run a command on it')
    .usage('<name> [command...]')
    .action(async (name: string, words: string[], _options, command: Command) => {
      const where = around(command);
      await handTerminal(await sshArgv(new Lab(where.dir), where, name, words));
    });
  lab
    .command('exec <command...>')
    .description("run a program of this workstation on the lab's network")
    .usage('<command...>')
    .action(async (words: string[], _options, command: Command) => {
      await handTerminal(insideLabArgv(await new Lab(around(command).dir).insidePid(), words));
    });
  lab
    .command('wipe <name>')
    .description('empty the disks of a machine that is off')
    .action(async (name: string, _options, command: Command) => new Lab(around(command).dir).wipe(name));
}

function registerSaves(lab: Command, around: Around): void {
  lab
    .command('save <name>')
    .description(
      'save all disks, with the journal, keys, and plan of the state directory (the machines must be off)',
    )
    .option('--with <path...>', 'save these directories and files instead of the journal, keys, and plan')
    .action(async (name: string, flags: { with?: string[] }, command: Command) => {
      const { dir, state, json } = around(command);
      await held(state, () =>
        new Lab(dir).save(name, flags.with ?? state.present(), !flags.with, reporter(json)),
      );
    });
  lab
    .command('restore <name>')
    .description('restore all disks, and everything that was saved with them')
    .option('--with <path...>', 'restore the directories and files to these places (same order as in save)')
    .action(async (name: string, flags: { with?: string[] }, command: Command) => {
      const { dir, state, json } = around(command);
      await held(state, () => new Lab(dir).restore(name, flags.with, state.present(), reporter(json)));
    });
  lab
    .command('saves')
    .description('list the saved states')
    .action(async (_options, command: Command) => {
      const { dir, json } = around(command);
      const names = await listSaves(new Lab(dir).paths);
      process.stdout.write(json ? `${JSON.stringify(names)}\n` : names.map(name => `${name}\n`).join(''));
    });
}

/** Nobody writes a journal while it is copied or replaced. */
async function held(state: Surroundings['state'], work: () => Promise<void>): Promise<void> {
  const owner = state.hold();
  try {
    await work();
  } finally {
    owner.release();
  }
}

/** The test image brings its own key and host key; an installed machine has those of the plan. */
async function sshArgv(lab: Lab, where: Surroundings, name: string, words: string[]): Promise<string[]> {
  const { settings } = await lab.spec();
  const login = settings.image ? (await readBootFile(settings.image)).ssh : undefined;
  const program = findProgram('ssh') ?? 'ssh';
  if (!login && existsSync(where.sshConfig)) return [program, '-F', where.sshConfig, name, ...words];
  const ssh = [program, '-F', lab.paths.sshConfig];
  if (!login)
    return [...ssh, '-o', `UserKnownHostsFile=${where.knownHosts}`, '-i', where.key, name, ...words];
  const pinned = join(lab.paths.run, 'known_hosts');
  const names = (await lab.spec()).plan.machines.map(machine => machine.name);
  await writeFile(pinned, names.map(host => `${host} ${login.knownHosts}\n`).join(''));
  const options = [
    '-o',
    `UserKnownHostsFile=${pinned}`,
    '-i',
    join(settings.image!, 'key'),
    '-l',
    login.user,
  ];
  return [...ssh, ...options, '-o', 'IdentitiesOnly=yes', '-o', 'LogLevel=ERROR', name, ...words];
}
