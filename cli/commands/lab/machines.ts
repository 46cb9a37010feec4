/** The commands of `kfs lab` that operate a machine or reach the lab's network. */

import { existsSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { Argument, type Command } from 'commander';
import { KfsError, notAmong } from '../../../base/errors.ts';
import { findProgram } from '../../../base/host-packages.ts';
import { switchOn } from '../../../cluster/in-lab/switch-on.ts';
import { attach } from '../../../lab/attach.ts';
import { ACTIONS, type Action } from '../../../lab/keeper/protocol.ts';
import { Lab } from '../../../lab/lab.ts';
import { readBootFile } from '../../../lab/machine/boot.ts';
import { qemuScreenshot } from '../../../lab/machine/qemu.ts';
import { insideLabArgv } from '../../../lab/ssh.ts';
import type { StatePaths } from '../../../runner/state.ts';
import { globals, teller } from '../../context.ts';
import { handTerminal } from '../../terminal/foreground.ts';
import { printStatus } from './print.ts';

export function registerMachines(lab: Command): void {
  lab
    .command('power <name> <action>')
    .description(
      "press a machine's power button: on, off (shut down in order), cut (cut the power), or reset (restart); freeze stops it as if its kernel hung, until thaw",
    )
    .action(async (name: string, action: string, _options, command: Command) => {
      if (!(ACTIONS as readonly string[]).includes(action))
        throw notAmong(`there is no action ${action}`, ACTIONS);
      const at = globals(command);
      await change(command, lab =>
        action === 'on' ? switchOn(at.paths, name, teller(at)) : lab.power(name, action as Action),
      );
    });
  lab
    .command('cable <name...>')
    .usage('[options] <name...> <out|in|blocked>')
    .description(
      'pull out the network cables of these machines (out), plug them in (in), or let the switch forward nothing for them (blocked)',
    )
    .action(async (words: string[], _options, command: Command) => {
      const [names, way] = [words.slice(0, -1), words.at(-1)];
      if (names.length === 0)
        throw new KfsError('usage', 'the command needs a machine, and then out or in', {
          next: 'kfs lab cable n1 out',
        });
      if (way !== 'out' && way !== 'in' && way !== 'blocked')
        throw new KfsError('usage', `a cable is in or out, not ${way}`, {
          next: `kfs lab cable ${names.join(' ')} out`,
        });
      await change(command, async lab => {
        for (const name of names) await lab.cable(name, way !== 'out', way === 'blocked');
      });
    });
  lab
    .command('router')
    .addArgument(new Argument('<state>').choices(['on', 'off']))
    .description(
      'switch the router on or off: its DHCP, DNS, time server, and uplink (the switch keeps working)',
    )
    .action((state: string, _options, command: Command) =>
      change(command, lab => lab.router(state === 'on')),
    );
  lab
    .command('screen <name> <file>')
    .description('save the screen of an emulated model as a PNG file')
    .action((name: string, file: string, _options, command: Command) =>
      change(command, lab => saveScreen(lab, name, file)),
    );
  lab
    .command('stick <name> [image]')
    .description(
      'plug in an image file as a USB stick, or remove the stick (takes effect at the next power-on)',
    )
    .action((name: string, image: string | undefined, _options, command: Command) =>
      change(command, lab => lab.stick(name, image)),
    );
  lab
    .command('console <name>')
    .description('open the serial console (leave it with Ctrl-])')
    .action(async (name: string, _options, command: Command) => {
      const socket = await new Lab(globals(command).paths.lab).consoleOf(name);
      process.stderr.write(`console of ${name} (leave it with Ctrl-])\r\n`);
      const how = await attach(socket, process.stdin, process.stdout);
      process.stderr.write(`\r\n${how === 'left' ? 'left' : 'ended'} the console of ${name}\n`);
    });
  lab
    .command('ssh <name> [command...]')
    .description('log in to a machine, or run a command on it')
    .usage('<name> [command...]')
    .action(async (name: string, words: string[], _options, command: Command) => {
      const { paths } = globals(command);
      await handTerminal(await sshArgv(new Lab(paths.lab), paths, name, words));
    });
  lab
    .command('exec <command...>')
    .description("run a program of this workstation on the lab's network")
    .usage('<command...>')
    .action(async (words: string[], _options, command: Command) => {
      const keeper = await new Lab(globals(command).paths.lab).insidePid();
      await handTerminal(insideLabArgv(keeper, inCurrentDirectory(keeper, words)));
    });
  lab
    .command('wipe <name>')
    .description('empty the disks of a machine that is off')
    .option('--data-only', "empty only the data disks, or Ceph's partition of the only disk")
    .action(async (name: string, flags: { dataOnly?: boolean }, command: Command) =>
      change(command, lab => lab.wipe(name, flags)),
    );
}

/** A program that enters the lab starts in `/`. The lab sees only the file systems that were mounted at its start. */
function inCurrentDirectory(keeperPid: string, words: string[]): string[] {
  const directory = process.cwd();
  if (existsSync(`/proc/${keeperPid}/root${directory}`))
    return ['env', `--chdir=${directory}`, '--', ...words];
  process.stderr.write(`warning: the lab can't see ${directory}, so ${words[0]} starts in /\n`);
  return words;
}

async function saveScreen(lab: Lab, name: string, file: string): Promise<void> {
  await lab.consoleOf(name); // throws for a machine that the lab doesn't have
  await qemuScreenshot(lab.paths.run, name, resolve(file)).catch((cause: NodeJS.ErrnoException) => {
    throw new KfsError('refused', cause.syscall ? `${name} is off, or has no screen` : cause.message, {
      next: `only a model that is on has a screen. For other machines: kfs lab console ${name}`,
      cause,
    });
  });
}

/** With `--json`, the result of a change to a machine is the lab's status. */
async function change(command: Command, act: (lab: Lab) => Promise<void>): Promise<void> {
  const { paths, json } = globals(command);
  const lab = new Lab(paths.lab);
  await act(lab);
  if (json) printStatus(await lab.status(), json);
}

/** The test image brings its own key and host key; an installed machine has those of the plan. */
async function sshArgv(lab: Lab, paths: StatePaths, name: string, words: string[]): Promise<string[]> {
  const { settings } = await lab.spec();
  const login = settings.image ? (await readBootFile(settings.image)).ssh : undefined;
  const program = findProgram('ssh') ?? 'ssh';
  if (!login && existsSync(paths.sshConfig)) return [program, '-F', paths.sshConfig, name, ...words];
  const ssh = [program, '-F', lab.paths.sshConfig];
  if (!login)
    return [...ssh, '-o', `UserKnownHostsFile=${paths.knownHosts}`, '-i', paths.sshKey, name, ...words];
  await lab.insidePid(); // throws if the lab is down, and so has no directory for this file
  const pinned = join(lab.paths.run, 'known_hosts');
  const names = (await lab.spec()).plan.machines.map(machine => machine.name);
  await writeFile(pinned, names.map(host => `${host} ${login.knownHosts}\n`).join(''));
  const key = ['-i', join(settings.image!, 'key'), '-l', login.user];
  const options = [`UserKnownHostsFile=${pinned}`, 'IdentitiesOnly=yes', 'LogLevel=ERROR'];
  return [...ssh, ...key, ...options.flatMap(option => ['-o', option]), name, ...words];
}
