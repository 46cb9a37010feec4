/** `kfs image …`: the machines' operating system, their configs, and the stick. */

import { readFile, stat } from 'node:fs/promises';
import { join } from 'node:path';
import type { Command } from 'commander';
import { KfsError } from '../../base/errors.ts';
import { formatSize } from '../../base/words.ts';
import { jobOf } from '../../cluster/install/machines.ts';
import { stickTarget } from '../../cluster/install/stick-target.ts';
import { planOnDisk } from '../../cluster/operate/open.ts';
import { loadPlan } from '../../cluster/plan/load.ts';
import { ofLab } from '../../cluster/plan/plan.ts';
import { ensureImage, hasImage, imageFolder, madeImage } from '../../software/os-image/build.ts';
import { remarksOn, writeConfig } from '../../software/os-image/config.ts';
import { imageDigest } from '../../software/os-image/digests.ts';
import { placeImage } from '../../software/os-image/place.ts';
import { makeReportStick, makeStick, type StickMachine, verifyStick } from '../../software/os-image/stick.ts';
import { type Globals, globals } from '../context.ts';
import { interruptible } from '../terminal/interruptible.ts';
import { progressLine } from '../terminal/progress.ts';
import { printResult } from '../terminal/result.ts';

export function register(cli: Command): void {
  const image = cli.command('image');
  image
    .command('build')
    .description("build the image if it isn't built yet, and put it into the mirror")
    .option('--fresh', "use Debian's current packages instead of those in the cache")
    .action(async ({ fresh }: { fresh?: boolean }, command: Command) => {
      const context = globals(command);
      const report = progressLine();
      await interruptible(async signal => {
        const folder = await ensureImage({ report, signal, fresh, forLab: isForLab(context) });
        await placeImage(folder, context.paths.mirror, { report, signal });
        await show(context, folder);
      });
    });
  image
    .command('status')
    .description("show the image's directory, size, and digest")
    .option('--check', "exit with code 1 if the image isn't built")
    .action(async ({ check }: { check?: boolean }, command: Command) => {
      if (hasImage(isForLab(globals(command)))) return show(globals(command), imageFolder());
      printResult(globals(command), { built: false }, "the image isn't built yet: kfs image build");
      if (check) process.exitCode = 1;
    });
  image
    .command('config <yaml> <ign>')
    .description('convert a config from YAML to JSON, the format that Ignition reads')
    .action((yaml: string, ign: string, _flags: object, command: Command) => {
      writeConfig(yaml, ign);
      printResult(globals(command), { out: ign });
    });
  image
    .command('validate <ign>')
    .description("check a config with Ignition's validator, and fail on any warning")
    .action(async (ign: string, _flags: object, command: Command) => {
      const remarks = await remarksOn(ign, await madeImage(['ignition-validate']));
      if (!remarks) return printResult(globals(command), { config: ign, valid: true });
      throw new KfsError('image-failed', `${ign}: ${remarks}`, {
        next: "correct the YAML from which the config was created (Ignition ignores words that it doesn't know)",
      });
    });
  image
    .command('usb')
    .description("create an image file of the USB stick that installs the plan's machines")
    .requiredOption('--configs <dir>', 'directory with the configs (<machine>.ign)')
    .requiredOption('--out <file>', 'the file to write')
    .action(async (flags: { configs: string; out: string }, command: Command) => {
      const context = globals(command);
      const machines = machinesOf(context, flags.configs);
      const out = await stickTarget(flags.out);
      const image = await madeImage();
      if (!hasImage(isForLab(context)))
        throw new KfsError('image-failed', 'the image was fetched, so it is only for the lab', {
          next: 'kfs image build',
        });
      await interruptible(signal => makeStick({ image, machines, out, report: progressLine(), signal }));
      printResult(context, { out: flags.out, machines: machines.map(({ name }) => name) });
    });
  image
    .command('verify <stick>')
    .description("check that a stick contains this image and the configs of all the plan's machines")
    .requiredOption('--configs <dir>', 'directory with the configs (<machine>.ign)')
    .action(async (stick: string, flags: { configs: string }, command: Command) => {
      const context = globals(command);
      const all = machinesOf(context, flags.configs);
      const wrong = await verifyStick(stick, await madeImage(), all);
      if (wrong.length === 0)
        return printResult(context, { stick, valid: true }, `${stick} contains this image and all configs`);
      throw new KfsError('image-failed', `${stick}: ${wrong.join('; ')}`, {
        next: 'create the stick again: kfs image usb',
      });
    });
  image
    .command('report')
    .description('create an image file of the USB stick that writes a hardware report (needs no plan)')
    .requiredOption('--out <file>', 'the file to write')
    .action(async ({ out }: { out: string }, command: Command) => {
      const [target, report] = [await stickTarget(out), progressLine()];
      await interruptible(async signal =>
        makeReportStick({ image: await ensureImage({ report, signal }), out: target, report, signal }),
      );
      printResult(
        globals(command),
        { out },
        `wrote ${out}. Write it to a USB stick, and start the machine from that`,
      );
    });
}

const isForLab = (context: Globals): boolean => ofLab(planOnDisk(context) ?? null);

function machinesOf({ paths }: Globals, configs: string): StickMachine[] {
  const plan = loadPlan(paths.plan);
  return plan.machines.map(machine => ({
    ...jobOf(plan, machine),
    mac: machine.mac,
    config: join(configs, `${machine.name}.ign`),
  }));
}

/** The sizes are in bytes. */
async function show(context: Globals, folder: string): Promise<void> {
  const text = (name: string) => readFile(join(folder, name), 'utf8');
  const digest = await imageDigest(folder);
  const size = Number(await text('os.raw.size'));
  const compressed = (await stat(join(folder, 'os.raw.zst'))).size;
  const packages = (await text('packages.txt')).trim().split('\n').length;
  printResult(context, { built: true, folder, digest, size, compressed, packages }, [
    `folder    ${folder}`,
    `sha256    ${digest}`,
    `size      ${formatSize(compressed)} compressed, ${formatSize(size)} on the disk`,
    `packages  ${packages}, listed in packages.txt`,
  ]);
}
