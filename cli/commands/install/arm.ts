/** `kfs install`, and its commands `arm`, `disarm`, `welcome`, and `status`. Wired by cli/commands/install.ts. */

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { Command } from 'commander';
import { parseDuration } from '../../../base/duration.ts';
import { KfsError, notAmong } from '../../../base/errors.ts';
import type { InstallMachine } from '../../../cluster/install/arming.ts';
import { Setbacks } from '../../../cluster/operate/join/setbacks.ts';
import { IMAGE_PATH } from '../../../software/os-image/place.ts';
import { handTerminal } from '../../terminal/foreground.ts';
import { printResult } from '../../terminal/result.ts';
import { whole } from '../../values.ts';
import { armings, type Context, type InstallContext, welcomes } from './context.ts';
import { registerServing } from './serve.ts';
import { printStatus } from './status.ts';

/** Returns the command, for what belongs to it and needs the book. */
export function register(cli: Command, context: Context): Command {
  const install = cli.command('install');
  /** The command does its work here, or where the plan and the keys are now. */
  const action = <Words extends unknown[]>(work: (where: InstallContext, ...words: Words) => Promise<void>) =>
    async function (this: Command, ...words: Words) {
      const where = context(this);
      const there = await where.commandInCluster(wordsOf(this));
      await (there ? handTerminal(there) : work(where, ...words));
    };
  install
    .command('arm <machine>')
    .description('allow a machine to be installed once, which overwrites its system disk')
    .option('--minutes <n>', 'how long the machine stays armed', whole(1, 1440), 60)
    .option(
      '--join',
      "then run the book's steps on it, which overwrites its data disks, too (kfs start or kfs install join must be running)",
    )
    .action(action(arm));
  install
    .command('disarm <machine>')
    .description('no longer allow the machine to be installed')
    .action(action(disarm));
  install
    .command('welcome <count>')
    .description('let this many unknown machines join the plan, if all their disks are empty (0: no more)')
    .option('--for <duration>', 'how long to accept them, such as 30m or 1h', '1h')
    .action(action(welcome));
  install
    .command('status')
    .description('list machines that are armed or have their config, and all requests')
    .action(action(printStatus));
  registerServing(install, context);
  return install;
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

function machineOf({ machines }: InstallContext, name: string): InstallMachine {
  const machine = machines.find(candidate => candidate.name === name);
  if (machine) return machine;
  const names = machines.map(each => each.name);
  throw notAmong(`the plan has no machine ${name}`, names);
}

async function arm(where: InstallContext, name: string, flags: { minutes: number; join?: boolean }) {
  const machine = machineOf(where, name);
  await makeReady(where, machine);
  const until = new Date(Date.now() + flags.minutes * 60_000);
  const arming = await armings(where).arm(machine, until, flags.join);
  new Setbacks(where.folder).forget(setback => setback.machine === name);
  const told = `${name} is armed for ${flags.minutes} minutes. If it starts over the network in this time, the installer overwrites ${machine.disk}.`;
  const roles = where.rolesOf(name).filter(role => role === 'etcd' || role === 'control');
  const warning = `With the ${roles.length > 1 ? 'roles' : 'role'} ${roles.join(' and ')}, the first computer that asks as ${name} gets keys that control your cluster. If you don't trust every device on your network: kfs install disarm ${name}, and use a USB stick.`;
  printResult(where, arming, flags.join && roles.length > 0 ? [told, warning] : told);
}

async function disarm(where: InstallContext, name: string): Promise<void> {
  const machine = machineOf(where, name);
  await armings(where).disarm(machine);
  // A machine that came during a welcome would arm itself.
  await welcomes(where).leave(machine.mac);
  printResult(where, { name, armed: false });
}

const MOST_MS = 24 * 3_600_000;

async function welcome(where: InstallContext, text: string, flags: { for: string }): Promise<void> {
  const count = /^\d{1,2}$/.test(text) ? Number(text) : undefined;
  if (count === undefined)
    throw new KfsError('usage', `\`${text}\` isn't a number of machines`, { next: 'write 0 to 99' });
  const time = parseDuration(flags.for);
  if (time === null)
    throw new KfsError('usage', `\`${flags.for}\` isn't a duration`, {
      next: 'write each number with its unit (s, m, h, or d), such as 90m, 1.5h, or 1h30m',
    });
  if (time === 0 || time > MOST_MS)
    throw new KfsError('usage', `\`${flags.for}\` isn't a time up to a day`, { next: 'write --for 1h' });
  const begun = await welcomes(where).begin(count, new Date(Date.now() + time));
  const told =
    count === 0
      ? 'unknown machines may no longer join'
      : `${count === 1 ? 'one unknown machine' : `${count} unknown machines`} may join the plan by starting from the network, until ${begun.until}. Any PC whose disks are all empty will be installed. kfs install serve --boot must be running.`;
  printResult(where, begun, told);
}

/** What is missing is said here, and not to a machine that stands in the cellar. A new machine has no config yet. */
async function makeReady(
  { configs, mirror, enrollment, json }: InstallContext,
  machine: InstallMachine,
): Promise<void> {
  const { name } = machine;
  if (!existsSync(join(mirror.folder, IMAGE_PATH, 'os.raw.zst'))) {
    throw new KfsError('image-failed', "the mirror doesn't contain the operating system's image", {
      next: 'kfs image build',
    });
  }
  const config = join(configs, `${name}.ign`);
  if (existsSync(config) && !(await enrollment.isOutdated(machine))) return;
  if (!json) process.stdout.write(`creating the config of ${name}\n`);
  await enrollment.prepare(name);
  if (!existsSync(config)) {
    throw new KfsError('image-failed', `${name} has no config in ${configs}`, {
      next: 'create the config: kfs run --to os-config',
    });
  }
}
