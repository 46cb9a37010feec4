/** The commands of `kfs lab` for the servers that a household has beside its cluster. */

import { stripVTControlCharacters } from 'node:util';
import { Argument, type Command } from 'commander';
import {
  readMessages,
  type ServerName,
  type ServerState,
  setServer,
} from '../../../cluster/in-lab/servers.ts';
import { globals } from '../../context.ts';
import { printResult } from '../../terminal/result.ts';
import { reporter } from './print.ts';

export function registerServers(lab: Command): void {
  registerServer(lab, 'backups', "restic's REST server", ['on', 'off', 'full']);
  registerServer(lab, 'alerts', 'ntfy', ['on', 'off']);
  lab
    .command('messages')
    .description("show the alerts that have reached the lab's server")
    .action(async (_options, command: Command) => {
      const context = globals(command);
      const messages = await readMessages(context.paths);
      const lines = messages.map(
        ({ time, title, message }) =>
          `${new Date(time * 1000).toTimeString().slice(0, 8)}  ${title}\n${message.replace(/^/gm, '          ')}`,
      );
      printResult(context, messages, stripVTControlCharacters(lines.join('\n')) || 'no message has arrived');
    });
}

function registerServer(lab: Command, name: ServerName, program: string, states: ServerState[]): void {
  lab
    .command(name)
    .description(`run ${program} for the cluster's ${name}, and add it to a plan that names no other server`)
    .addArgument(
      new Argument('[state]', 'the state of the server, which keeps its data').choices(states).default('on'),
    )
    .action(async (state: ServerState, _options, command: Command) => {
      const context = globals(command);
      const server = await setServer(context.paths, name, state, reporter(context.json));
      const { folder, field, value, inPlan } = server;
      const use = inPlan
        ? `the plan has ${field}: ${value}`
        : `to use it, set ${field} in the plan to ${value}`;
      printResult(
        context,
        server,
        `the server for ${name} is ${state}, and its data is in ${folder}\n${use}`,
      );
    });
}
