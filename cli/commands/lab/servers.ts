/** The commands of `kfs lab` for the servers that a household has beside its cluster, and for its web sites. */

import { stripVTControlCharacters } from 'node:util';
import { Argument, type Command } from 'commander';
import { ACME_STATES, setAcme } from '../../../cluster/in-lab/acme.ts';
import { openDoor } from '../../../cluster/in-lab/applications.ts';
import { setGitServer } from '../../../cluster/in-lab/git-server.ts';
import {
  readMessages,
  type ServerName,
  type ServerState,
  setServer,
} from '../../../cluster/in-lab/servers.ts';
import { globals } from '../../context.ts';
import { printResult } from '../../terminal/result.ts';
import { reporter } from './print.ts';

const ACME = {
  on: 'Pebble and Knot are on',
  off: 'Pebble and Knot are off',
  refusing: 'Pebble is on, and Knot refuses all updates',
};

const stateAmong = (states: readonly string[], about = 'the state of the server, which keeps its data') =>
  new Argument('[state]', about).choices(states).default('on');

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
  lab
    .command('applications')
    .description('forward a loopback port to the Gateway, and add `applications` to a plan that lacks it')
    .action(async (_options, command: Command) => {
      const context = globals(command);
      const { door, domain, sites } = await openDoor(context.paths);
      printResult(context, { door, domain, sites }, [
        `${door} leads to the Gateway, for: ${sites.join(' ')}`,
        `to visit them: chromium --host-resolver-rules='MAP *.${domain} ${door}'`,
      ]);
    });
  lab
    .command('gitops')
    .description('run a Git server for Flux, clone its repository, and add it to a plan that names no other')
    .addArgument(stateAmong(['on', 'off']))
    .action(async (state: 'on' | 'off', _options, command: Command) => {
      const context = globals(command);
      const server = await setGitServer(context.paths, state, reporter(context.json));
      const { folder, repository, inPlan, clone } = server;
      const use = inPlan
        ? `the plan has gitops.repository: ${repository}\nyour clone is in ${clone}`
        : 'to use it, run `kfs lab gitops` with a plan that lacks `gitops`';
      printResult(context, server, [`the Git server is ${state}, and its data is in ${folder}`, use]);
    });
  lab
    .command('acme')
    .description(
      'run Pebble as a public CA and Knot as a DNS provider, and add them to a plan that names no others',
    )
    .addArgument(stateAmong(ACME_STATES, 'with `refusing`, the DNS provider rejects the credentials'))
    .action(async (state: keyof typeof ACME, _options, command: Command) => {
      const context = globals(command);
      const status = await setAcme(context.paths, state, reporter(context.json));
      const use = status.inPlan
        ? `the plan names them in applications.public, for the domain ${status.value.domain}`
        : 'to use them, remove applications.public from the plan and pki/acme from your keys, and run `kfs lab acme`';
      printResult(context, status, [ACME[state], use]);
    });
}

function registerServer(lab: Command, name: ServerName, program: string, states: ServerState[]): void {
  lab
    .command(name)
    .description(`run ${program} for the cluster's ${name}, and add it to a plan that names no other server`)
    .addArgument(stateAmong(states))
    .action(async (state: ServerState, _options, command: Command) => {
      const context = globals(command);
      const server = await setServer(context.paths, name, state, reporter(context.json));
      const { folder, field, value, inPlan } = server;
      const use = inPlan
        ? `the plan has ${field}: ${value}`
        : `to use it, set ${field} in the plan to ${value}`;
      printResult(context, server, [`the server for ${name} is ${state}, and its data is in ${folder}`, use]);
    });
}
