/** The lab's servers for backups and for alerts, and their places in the plan. */
import { join } from 'node:path';
import { execa } from 'execa';
import { z } from 'zod';
import { KfsError } from '../../base/errors.ts';
import { Lab, type Report } from '../../lab/lab.ts';
import { LabServer } from '../../lab/servers.ts';
import { insideLabArgv } from '../../lab/ssh.ts';
import type { StatePaths } from '../../runner/state.ts';
import { builtFile } from '../../software/built-file.ts';
import { setInPlan } from '../plan/edit.ts';
import { loadPlan } from '../plan/load.ts';
import { ofLab, type Plan } from '../plan/plan.ts';

export type ServerState = 'on' | 'off' | 'full';

interface Kind {
  component: string;
  port: number;
  options(listen: string, state: ServerState): string[];
  /** The plan's field, and what precedes the server's URL there. */
  field: [string, string];
  prefix: string;
  named(plan: Plan): string | undefined;
}

const KINDS = {
  backups: {
    component: 'rest-server',
    port: 8000,
    options: (listen, state) => [
      ...['--append-only', '--no-auth', '--path=data', `--listen=${listen}`],
      ...(state === 'full' ? ['--max-size=1'] : []),
    ],
    field: ['backup', 'target'],
    prefix: 'rest:',
    named: plan => plan.backup?.target,
  },
  alerts: {
    component: 'ntfy',
    port: 8090,
    options: listen => ['serve', '--config=/dev/null', '--cache-file=cache.db', `--listen-http=${listen}`],
    field: ['alerts', 'server'],
    prefix: '',
    named: plan => plan.alerts?.server,
  },
} satisfies Record<string, Kind>;

export type ServerName = keyof typeof KINDS;

export interface ServerStatus {
  state: ServerState;
  folder: string;
  /** What the plan must have to use this server, and whether it does. A plan that names another server keeps that. */
  field: string;
  value: string;
  inPlan: boolean;
}

const urlOf = ({ port }: Kind, { network, name }: Plan): string =>
  `http://${network.workstation}:${port}/${name}`;

/** The plan's target for the lab's own server. */
export const labTarget = (plan: Plan): string => KINDS.backups.prefix + urlOf(KINDS.backups, plan);

/** The directory with the backups, if the plan's target is the lab's own server. */
export function labRepository(paths: StatePaths, plan: Plan): string | undefined {
  const server = labTarget({ ...plan, name: '' });
  if (!ofLab(plan) || !plan.backup?.target.startsWith(server)) return undefined;
  return join(
    new LabServer(new Lab(paths.lab).paths, 'backups').folder,
    'data',
    plan.backup.target.slice(server.length),
  );
}

export async function setServer(
  paths: StatePaths,
  name: ServerName,
  state: ServerState,
  report: Report,
): Promise<ServerStatus> {
  const kind: Kind = KINDS[name];
  const { component, port, field } = kind;
  const lab = new Lab(paths.lab);
  const server = new LabServer(lab.paths, name);
  const plan = loadPlan(paths.plan);
  const address = plan.network.workstation;
  const value = kind.prefix + urlOf(kind, plan);
  if (state === 'off') await server.switchOff();
  else {
    const keeperPid = await lab.insidePid();
    const argv = [
      await builtFile(component, component, report),
      ...kind.options(`${address}:${port}`, state),
    ];
    await server.switchOn(keeperPid, { argv, address, port });
    if (!kind.named(plan)) setInPlan(paths.plan, [field[0]], { [field[1]]: value });
  }
  const inPlan =
    kind.named(loadPlan(paths.plan)) === value ||
    (name === 'backups' && labRepository(paths, plan) !== undefined);
  return { state, folder: server.folder, field: field.join('.'), value, inPlan };
}

/** `time` is in seconds since 1970. */
const messageSchema = z.object({ time: z.number(), title: z.string().default(''), message: z.string() });

/** What the server for alerts has kept, the oldest first. */
export async function readMessages(paths: StatePaths): Promise<z.infer<typeof messageSchema>[]> {
  const url = `${urlOf(KINDS.alerts, loadPlan(paths.plan))}/json?poll=1`;
  const curl = ['curl', '--fail', '--silent', '--noproxy', '*', '--max-time', '30', url];
  const [program, ...words] = insideLabArgv(await new Lab(paths.lab).insidePid(), curl);
  const { failed, stdout } = await execa(program!, words, { lines: true, reject: false });
  if (failed)
    throw new KfsError('lab-failed', "the lab's server for alerts doesn't respond", {
      next: 'kfs lab alerts',
    });
  return stdout.map(line => messageSchema.parse(JSON.parse(line)));
}
