/** `kfs image build|status|config|usb|verify`. Wired by runner/cli/commands/image.ts. */
import { existsSync } from 'node:fs';
import { readFile, stat } from 'node:fs/promises';
import { join } from 'node:path';
import type { Command } from 'commander';
import { KfsError } from '../../../../base/errors.ts';
import type { Report } from '../../../../software/builder/cache.ts';
import { ensureImage, imageFolder, madeImage } from '../../../../software/os-image/build.ts';
import { remarksOn, writeConfig } from '../../../../software/os-image/config.ts';
import { imageDigest } from '../../../../software/os-image/digests.ts';
import { placeImage } from '../../../../software/os-image/place.ts';
import { makeStick, type StickMachine, verifyStick } from '../../../../software/os-image/stick.ts';
import { interruptible } from '../../terminal/foreground.ts';

export interface ImageContext {
  json: boolean;
  report: Report;
  /** The mirror's folder in the state directory. */
  mirror: string;
  /** The machines of the plan, without their configs. Throws when there is no plan. */
  machines(): Omit<StickMachine, 'config'>[];
}
type Context = (command: Command) => ImageContext;

export function register(program: Command, context: Context): void {
  const image = program
    .command('image')
    .description("build the machines' operating system, and the stick that installs it");
  image
    .command('build')
    .description("build the image if it isn't built yet, and put it into the mirror")
    .option('--fresh', "use Debian's current packages instead of those in the cache")
    .action(async ({ fresh }: { fresh?: boolean }, command: Command) => {
      const { report, json, mirror } = context(command);
      const signal = interruptible();
      const folder = await ensureImage({ report, signal, fresh });
      await placeImage(folder, mirror, { report, signal });
      print(await describe(folder), json);
    });
  image
    .command('status')
    .description("show the image's directory, size, and digest")
    .option('--check', "exit with code 1 if the image isn't built")
    .action(async ({ check }: { check?: boolean }, command: Command) => {
      if (existsSync(imageFolder())) return print(await describe(imageFolder()), context(command).json);
      process.stdout.write("the image isn't built yet: kfs image build\n");
      if (check) process.exitCode = 1;
    });
  registerConfig(image);
  registerStick(image, context);
}

function registerConfig(image: Command): void {
  image
    .command('config <yaml> <ign>')
    .description('convert a config from YAML to JSON, the format that Ignition reads')
    .action((yaml: string, ign: string) => writeConfig(yaml, ign));
  image
    .command('validate <ign>')
    .description("check a config with Ignition's validator, and fail on any remark")
    .action(async (ign: string) => {
      const remarks = await remarksOn(ign, await madeImage(['ignition-validate']));
      if (!remarks) return;
      throw new KfsError('image-failed', `${ign}: ${remarks}`, {
        next: "correct the YAML from which the config was created (Ignition ignores words that it doesn't know)",
      });
    });
}

function registerStick(image: Command, context: Context): void {
  const withConfigs = (machines: Omit<StickMachine, 'config'>[], configs: string) =>
    machines.map(machine => ({ ...machine, config: join(configs, `${machine.name}.ign`) }));
  image
    .command('usb')
    .description("create an image file of the stick that installs the plan's machines")
    .requiredOption('--configs <dir>', 'directory with the configs (<machine>.ign)')
    .requiredOption('--out <file>', 'the file to write')
    .action(async (flags: { configs: string; out: string }, command: Command) => {
      const { machines, report } = context(command);
      const all = withConfigs(machines(), flags.configs);
      const image = await madeImage();
      await makeStick({ image, machines: all, out: flags.out, report, signal: interruptible() });
    });
  image
    .command('verify <stick>')
    .description("check that a stick contains this image and the configs of all the plan's machines")
    .requiredOption('--configs <dir>', 'directory with the configs (<machine>.ign)')
    .action(async (stick: string, flags: { configs: string }, command: Command) => {
      const all = withConfigs(context(command).machines(), flags.configs);
      const wrong = await verifyStick(stick, await madeImage(), all);
      if (wrong.length === 0)
        return void process.stdout.write(`${stick} contains this image and all configs\n`);
      throw new KfsError('image-failed', `${stick}: ${wrong.join('; ')}`, {
        next: 'create the stick again: kfs image usb',
      });
    });
}

interface Described {
  folder: string;
  digest: string;
  /** Bytes. */
  size: number;
  compressed: number;
  packages: number;
}

async function describe(folder: string): Promise<Described> {
  const text = (name: string) => readFile(join(folder, name), 'utf8');
  return {
    folder,
    digest: await imageDigest(folder),
    size: Number(await text('os.raw.size')),
    compressed: (await stat(join(folder, 'os.raw.zst'))).size,
    packages: (await text('packages.txt')).trim().split('\n').length,
  };
}

function print(image: Described, json: boolean): void {
  if (json) return void process.stdout.write(`${JSON.stringify(image)}\n`);
  const mib = (bytes: number) => `${Math.round(bytes / 2 ** 20)} MiB`;
  const lines = [
    `folder    ${image.folder}`,
    `sha256    ${image.digest}`,
    `size      ${mib(image.compressed)} compressed, ${mib(image.size)} on the disk`,
    `packages  ${image.packages}, listed in packages.txt`,
  ];
  process.stdout.write(`${lines.join('\n')}\n`);
}
