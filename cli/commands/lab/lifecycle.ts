/** `kfs lab up`, `down`, and `status`. */

import { existsSync } from 'node:fs';
import { dirname, relative } from 'node:path';
import { type Command, Option } from 'commander';
import { KfsError } from '../../../base/errors.ts';
import { trustRestartedPebble } from '../../../cluster/in-lab/acme.ts';
import { boot, switchOnInstalled } from '../../../cluster/in-lab/switch-on.ts';
import { createPlan } from '../../../cluster/plan/edit.ts';
import { assertNotReal } from '../../../cluster/state/machines.ts';
import { ensureTestImage } from '../../../lab/image/test-image.ts';
import { Lab, type LabStatus, type Report } from '../../../lab/lab.ts';
import { readBootFile } from '../../../lab/machine/boot.ts';
import { MODELS } from '../../../lab/models.ts';
import { type Quirks, refuseQuirks } from '../../../lab/quirks.ts';
import {
  BACKENDS,
  type Backend,
  FIRMWARES,
  type Firmware,
  type LabSettings,
  proposePlan,
  readPlan,
} from '../../../lab/spec.ts';
import { handedOverSince } from '../../../runner/journal/handover.ts';
import { type Globals, globals } from '../../context.ts';
import { printResult } from '../../terminal/result.ts';
import { whole } from '../../values.ts';
import { printStatus, reporter } from './print.ts';
import { addQuirks } from './quirks.ts';

interface UpFlags extends Quirks {
  machines?: number;
  models?: string[];
  backend?: Backend;
  firmware?: Firmware;
  memory?: number;
  disk?: number;
  data?: number;
  image?: string;
  closed?: boolean;
  power: boolean;
}

export function registerLifecycle(lab: Command): void {
  const command = lab
    .command('up')
    .description('start the network, and switch on the machines that are installed')
    .option('--machines <n>', 'number of machines, if there is no plan yet', whole(1, 60))
    .addOption(
      new Option('--models <name...>', 'one emulated computer of each model, if there is no plan yet')
        .choices(Object.keys(MODELS))
        .conflicts('machines')
        .implies({ backend: 'qemu' }),
    )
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
    .action(async (flags: UpFlags, command: Command) => up(globals(command), flags));
  addQuirks(command);
  lab
    .command('down')
    .description('shut the machines down, and stop the lab (the disks stay)')
    .option('--cut', "cut the machines' power instead of shutting down")
    .option('--erase', 'also delete the machines, disks, and settings (saved states stay)')
    .action(async (flags: { cut?: boolean; erase?: boolean }, command: Command) => {
      const context = globals(command);
      await new Lab(context.paths.lab).down(flags);
      printResult(context, { up: false });
    });
  lab
    .command('status')
    .description('show what runs, and why a machine is off')
    .action(async (_options, command: Command) => {
      const { paths, json } = globals(command);
      printStatus(await new Lab(paths.lab).status(), json);
    });
}

async function up({ paths, json }: Globals, flags: UpFlags): Promise<void> {
  const lab = new Lab(paths.lab);
  const report = reporter(json);
  const { power, machines, models, image, closed, ...rest } = flags;
  const backend = flags.backend ?? (await lab.spec().catch(() => undefined))?.settings.backend ?? 'uml';
  if (!existsSync(paths.plan)) {
    assertNotReal(paths);
    const sshConfig = relative(dirname(paths.plan), lab.paths.sshConfig);
    const ofModels = models?.map(name => MODELS[name]!);
    createPlan(paths.plan, proposePlan(models?.length ?? machines ?? 1, backend, sshConfig, ofModels), 0o644);
    report({ phase: 'plan', done: 1, total: 1, text: `wrote ${paths.plan}` });
  } else if (models) {
    throw new KfsError('usage', `--models writes a plan, but there is one already: ${paths.plan}`, {
      next: 'leave out --models, or use another state directory: kfs --state DIR lab up',
    });
  } else if (machines !== undefined) {
    const known = (await readPlan(paths.plan)).machines.length;
    if (known !== machines) {
      throw new KfsError('usage', `the plan ${paths.plan} has ${known} machines, not ${machines}`, {
        next:
          known < machines
            ? `kfs plan add ${machines - known}, then \`kfs lab up\``
            : 'change the plan, or use another state directory: kfs --state DIR lab up',
      });
    }
  }
  const settings: Partial<LabSettings> = { ...rest, mirror: paths.mirror };
  refuseQuirks(flags, backend);
  if (image) settings.image = await imageFolder(image, report);
  const plan = await readPlan(paths.plan);
  const keepOthers = handedOverSince(paths.journal) !== undefined;
  const status = await lab.up({ plan, keepOthers, settings, closed, report });
  await trustRestartedPebble(paths);
  if (power) {
    await powerOnReady(lab, status, report);
    await switchOnInstalled(lab, report);
  }
  printStatus(await lab.status(), json);
}

async function imageFolder(image: string, report: Report): Promise<string | undefined> {
  if (image === 'none') return undefined;
  if (image === 'test') return ensureTestImage(report);
  await readBootFile(image); // a wrong path must not end the lab that runs
  return image;
}

/** Switches on what has something to boot without an installation, and waits until all of them answer. */
async function powerOnReady(lab: Lab, status: LabStatus, report: Report): Promise<void> {
  const { settings } = await lab.spec();
  if (!settings.image || !(await readBootFile(settings.image)).clone) return;
  const names = status.machines.map(({ name }) => name);
  await boot(lab, names, report);
}
