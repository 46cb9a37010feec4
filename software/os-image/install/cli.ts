/** `kfs install arm|disarm|welcome|status|serve|boot`. Wired by runner/cli/install.ts. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { type Command, InvalidArgumentError } from 'commander';
import { parseDuration } from '../../../runner/duration.ts';
import { KfsError } from '../../../runner/errors.ts';
import { onInterrupt } from '../../../runner/interrupt.ts';
import type { Report } from '../../builder/cache.ts';
import { handTerminal } from '../../terminal.ts';
import { imageFolder, madeImage } from '../build.ts';
import { ensureLoaders } from '../loaders.ts';
import { IMAGE_PATH } from '../place.ts';
import type { Expected } from '../pxe/expected.ts';
import { type Starting, startFromNetwork } from '../pxe/serve.ts';
import { describer, type Household } from '../welcome/describer.ts';
import { Welcomes } from '../welcome/welcome.ts';
import { type Arming, Armings, type InstallMachine } from './arming.ts';
import { areMade, BOOT_PARTS, installArguments, makeBootFiles } from './boot-files.ts';
import { Postponed } from './postponed.ts';
import { type Asked, Requests } from './requests.ts';
import { serveInstall } from './server.ts';

export interface InstallContext {
  json: boolean;
  /** Folder of the machines' configs, `<machine>.ign`; ours are made beside them. */
  configs: string;
  mirror: { folder: string; url: string };
  tls: { certificate: string; key: string; ca: string };
  /** The workstation's address in the machines' network. */
  workstation: string;
  /** CIDR of the machines' network. */
  subnet: string;
  report: Report;
  machines: InstallMachine[];
  household: Household;
  /** The command to be run instead of this one where the machines' network is not this computer's: in a lab. */
  elsewhere(): Promise<string[] | undefined>;
  /** The command that does the same with the plan and the keys, while somebody else has them. */
  entrusted(words: string[]): Promise<string[] | undefined>;
  /** Resolves when somebody else installs the machines from now on, with who does. */
  replaced(signal: AbortSignal): Promise<string>;
}
type Context = (command: Command) => InstallContext;

const DEFAULT_PORT = '8443';
const DEFAULT_BOOT_PORT = '8081';

export const folderOf = (configs: string): string => join(configs, 'install');

/** Returns the command, for what belongs to it and needs the book. */
export function register(program: Command, context: Context): Command {
  const install = program
    .command('install')
    .description('install machines over the network, each only once after you arm it');
  registerArming(install, context);
  registerWelcome(install, context);
  registerStatus(install, context);
  registerServing(install, context);
  return install;
}

/** Does the work here, or where the plan and the keys are now. */
async function whereThePlanIs(
  command: Command,
  where: InstallContext,
  work: () => Promise<void>,
): Promise<void> {
  const there = await where.entrusted(wordsOf(command));
  await (there ? handTerminal(there) : work());
}

/** A subcommand as it was typed. */
function wordsOf(command: Command): string[] {
  const options = command.options.flatMap(option => {
    const name = option.attributeName();
    if (command.getOptionValueSource(name) !== 'cli') return [];
    const value: unknown = command.getOptionValue(name);
    return value === true ? [option.long!] : [option.long!, String(value)];
  });
  return [command.name(), ...command.args, ...options];
}

const armings = ({ configs, household }: InstallContext): Armings =>
  new Armings(folderOf(configs), household.machines);
const welcomes = ({ configs }: InstallContext): Welcomes => new Welcomes(folderOf(configs));

function machineOf({ machines }: InstallContext, name: string): InstallMachine {
  const machine = machines.find(candidate => candidate.name === name);
  if (machine) return machine;
  throw new KfsError('usage', `the plan has no machine ${name}`, {
    next: `use one of these: ${machines.map(each => each.name).join(', ')}`,
  });
}

function registerArming(install: Command, context: Context): void {
  install
    .command('arm <machine>')
    .description('allow a machine to be installed once, which overwrites its system disk')
    .option('--minutes <n>', 'how long the machine stays armed', minutes, 60)
    .option(
      '--join',
      "then run the book's steps on it, which overwrites its data disks, too (kfs start or kfs install join must be running)",
    )
    .action(async (name: string, flags: { minutes: number; join?: boolean }, command: Command) => {
      const where = context(command);
      await whereThePlanIs(command, where, async () => {
        const machine = machineOf(where, name);
        await makeReady(where, machine);
        const until = new Date(Date.now() + flags.minutes * 60_000);
        const arming = await armings(where).arm(machine, until, flags.join);
        const told = `${name} is armed for ${flags.minutes} minutes. If it starts over the network in this time, the installer overwrites ${machine.disk}.`;
        print(where.json, arming, [told]);
      });
    });
  install
    .command('disarm <machine>')
    .description('no longer allow the machine to be installed')
    .action(async (name: string, _flags: object, command: Command) => {
      const where = context(command);
      await whereThePlanIs(command, where, () => armings(where).disarm(machineOf(where, name)));
    });
}

const MOST_MS = 24 * 3_600_000;

function registerWelcome(install: Command, context: Context): void {
  install
    .command('welcome <count>')
    .description(
      "let so many machines that the plan doesn't have join it, each with an empty disk (0: no more)",
    )
    .option('--for <duration>', 'how long they may come, such as 30m or 1h', '1h')
    .action(async (text: string, flags: { for: string }, command: Command) => {
      const where = context(command);
      const count = /^\d{1,2}$/.test(text) ? Number(text) : undefined;
      if (count === undefined)
        throw new KfsError('usage', `\`${text}\` isn't a number of machines`, { next: 'write 0 to 99' });
      const time = parseDuration(flags.for);
      if (!time || time > MOST_MS)
        throw new KfsError('usage', `\`${flags.for}\` isn't a time up to a day`, { next: 'write --for 1h' });
      await whereThePlanIs(command, where, async () => {
        const welcome = await welcomes(where).begin(count, new Date(Date.now() + time));
        const told =
          count === 0
            ? 'unknown machines may no longer join'
            : `${count === 1 ? 'one unknown machine' : `${count} unknown machines`} may join the plan by starting from the network, until ${welcome.until}. Only empty disks are used. kfs install serve --boot must be running.`;
        print(where.json, welcome, [told]);
      });
    });
}

const minutes = (text: string): number => {
  const value = Number(text);
  if (Number.isInteger(value) && value >= 1 && value <= 1440) return value;
  throw new InvalidArgumentError('Write a whole number from 1 to 1440 (a day).');
};

/** What is missing is said here, and not to a machine that stands in the cellar. A new machine has no config yet. */
async function makeReady(
  { configs, mirror, household, json }: InstallContext,
  machine: InstallMachine,
): Promise<void> {
  const { name } = machine;
  if (!existsSync(join(mirror.folder, IMAGE_PATH, 'os.raw.zst'))) {
    throw new KfsError('image-failed', "the mirror doesn't contain the operating system's image", {
      next: 'kfs image build',
    });
  }
  const config = join(configs, `${name}.ign`);
  if (existsSync(config) && !household.isOutdated(machine)) return;
  if (!json) process.stdout.write(`creating the config of ${name}\n`);
  await household.prepare(name);
  if (!existsSync(config)) {
    throw new KfsError('image-failed', `${name} has no config in ${configs}`, {
      next: 'create the config: kfs run --to os-config',
    });
  }
}

function registerStatus(install: Command, context: Context): void {
  install
    .command('status')
    .description('list machines that are armed or have their config, and all requests')
    .action(async (_flags: object, command: Command) => {
      const where = context(command);
      await whereThePlanIs(command, where, () => printStatus(where));
    });
}

async function printStatus(where: InstallContext): Promise<void> {
  const all = armings(where);
  const machines = await Promise.all(
    where.machines.map(async machine => ({ ...machine, ...(await all.of(machine)) })),
  );
  const welcome = await welcomes(where).now();
  const requests = await new Requests(folderOf(where.configs)).all();
  const lines = machines.map(({ name, mac, armed, handed }) => {
    const state = armed ? `armed until ${armed.until}` : handed ? progressOf(handed) : 'not armed';
    return `${name}  ${mac}  ${state}`;
  });
  if (welcome.left > 0) lines.push(`${welcome.left} unknown machines may join until ${welcome.until}`);
  const postponed = await new Postponed(folderOf(where.configs)).of(machines.map(({ name }) => name));
  for (const { step, subject } of postponed)
    lines.push(`${step} runs on ${subject} when that machine is back`);
  print(where.json, { machines, welcome, requests, postponed }, [...lines, ...requests.map(told)]);
}

function progressOf({ joins }: Arming): string {
  if (joins === undefined) return 'has received its config';
  return joins ? 'has received its config, and is joining' : 'has joined the cluster';
}

const told = ({ at, from, macs, machine, outcome }: Asked): string => {
  const who = `${machine ?? macs.join(' ')} at ${from}`;
  return outcome === 'handed out'
    ? `${at}  handed out to ${who}`
    : `${at}  REFUSED ${who.trimStart()}: ${outcome}`;
};

interface ServeFlags {
  address?: string;
  port: string;
  boot?: boolean;
  bootPort: string;
  here?: boolean;
}

function registerServing(install: Command, context: Context): void {
  install
    .command('serve')
    .description('serve the configs of armed machines over TLS until you press Ctrl-C')
    .option('--address <address>', "address to listen on (default: the workstation's in the plan)")
    .option('--port <port>', 'port to listen on', DEFAULT_PORT)
    .option(
      '--boot',
      'also start armed machines from the network: answers beside your router, and only them (needs root for the ports)',
    )
    .option('--boot-port <port>', 'port from which boot loaders fetch the installer', DEFAULT_BOOT_PORT)
    .option('--here', "listen on this computer's own network, even if the plan is for a lab")
    .action(async (flags: ServeFlags, command: Command) => {
      const where = context(command);
      const other = flags.here ? undefined : await where.elsewhere();
      if (!other) return serve(where, flags);
      const boot = flags.boot ? ['--boot', '--boot-port', flags.bootPort] : [];
      await handTerminal([...other, '--here', '--port', flags.port, ...boot]);
    });
  install
    .command('boot')
    .description('create the files for booting over the network: kernel, initial RAM disk, and arguments')
    .requiredOption('--out <dir>', 'the directory to create, which contains no secrets')
    .option('--port <port>', 'the port of kfs install serve', DEFAULT_PORT)
    .action(async (flags: { out: string; port: string }, command: Command) => {
      const { workstation, tls } = context(command);
      const url = `https://${workstation}:${flags.port}`;
      await makeBootFiles({ image: await madeImage(BOOT_PARTS), ca: tls.ca, url, out: flags.out });
    });
}

async function serve(where: InstallContext, flags: ServeFlags): Promise<void> {
  const { configs, mirror, tls } = where;
  const tell = (line: string) => void process.stdout.write(`${line}\n`);
  const asked = new Promise(done => onInterrupt(done));
  const server = await serveInstall({
    folder: folderOf(where.configs),
    planned: where.household.machines,
    configs,
    mirror,
    tls,
    address: flags.address ?? where.workstation,
    port: Number(flags.port),
    describe: describer({
      ...{ armings: armings(where), welcomes: welcomes(where) },
      ...{ configs, household: where.household, tell },
    }),
    onRequest: asked => tell(told(asked)),
  });
  const over = new AbortController();
  const replaced = where
    .replaced(over.signal)
    .then(other => tell(`${other} installs new machines now, so this service ends`));
  let starting: Starting | undefined;
  try {
    if (flags.boot) starting = await startMachines(where, flags, server.url, tell);
    tell(`waiting for armed machines at ${server.url}`);
    await Promise.race([asked, replaced, ...(starting ? [starting.ended] : [])]);
  } finally {
    over.abort();
    await starting?.close();
    await server.close();
  }
}

/** The files are made anew if the image, the CA, or the address are others than the last time. */
async function startMachines(
  where: InstallContext,
  flags: ServeFlags,
  url: string,
  tell: (line: string) => void,
): Promise<Starting> {
  const folder = join(where.configs, 'network');
  const files = { image: imageFolder(), ca: where.tls.ca, url, out: folder };
  if (!(await areMade(files))) await makeBootFiles({ ...files, image: await madeImage(BOOT_PARTS) });
  const address = flags.address ?? where.workstation;
  const starting = await startFromNetwork({
    ...{ address, port: Number(flags.bootPort), subnet: where.subnet },
    ...{ folder, args: installArguments(url), loaders: await ensureLoaders(where.report) },
    expected: () => expectedNow(where),
    nameOf: mac => where.household.machines().find(machine => machine.mac === mac)?.name,
    tell,
  });
  tell(`armed machines in ${where.subnet} that start from the network get the installer`);
  return starting;
}

async function expectedNow(where: InstallContext): Promise<Expected> {
  const { left, joining } = await welcomes(where).now();
  const macs = [...(await armings(where).expected()), ...Object.keys(joining)];
  return left > 0 ? { macs, known: where.household.machines().map(({ mac }) => mac) } : { macs };
}

function print(json: boolean, value: unknown, lines: string[]): void {
  process.stdout.write(json ? `${JSON.stringify(value)}\n` : lines.map(line => `${line}\n`).join(''));
}
