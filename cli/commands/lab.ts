/** `kfs lab …`: machines made of software. */

import type { Command } from 'commander';
import { probe } from '../../lab/probe.ts';
import { globals } from '../context.ts';
import { registerBack } from './lab/back.ts';
import { registerLifecycle } from './lab/lifecycle.ts';
import { registerMachines } from './lab/machines.ts';
import { printProbe } from './lab/print.ts';
import { registerSaves } from './lab/saves.ts';
import { registerServers } from './lab/servers.ts';

export function register(cli: Command): void {
  const lab = cli.command('lab');
  registerLifecycle(lab);
  registerMachines(lab);
  registerSaves(lab);
  registerServers(lab);
  lab
    .command('probe')
    .description("show what this host allows, what it doesn't, and what you can do about it")
    .action((_options, command: Command) => printProbe(probe(), globals(command).json));
  registerBack(lab);
}
