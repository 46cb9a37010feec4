/** `kfs install`: tells it the plan's machines, the keys, and, where the machines are a lab's, the way into its network. */
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Command } from 'commander';
import { machinesOf } from '../../cluster/install/machines.ts';
import { inCluster } from '../../cluster/operate/handover/in-cluster.ts';
import { enrollmentOf } from '../../cluster/operate/join/enrollment.ts';
import { loadPlan } from '../../cluster/plan/load.ts';
import { ofLab } from '../../cluster/plan/plan.ts';
import { mirrorUrl, servedFrom } from '../../cluster/plan/served.ts';
import { Lab } from '../../lab/lab.ts';
import { insideLabArgv } from '../../lab/ssh.ts';
import { handedOverSince } from '../../runner/journal/handover.ts';
import { CHECKOUT } from '../../runner/state.ts';
import { type Globals, globals } from '../context.ts';
import { progressLine } from '../terminal/progress.ts';
import { register as registerInstall } from './install/arm.ts';
import { register as registerHandover } from './install/handover.ts';
import { register as registerJoin } from './install/join.ts';

const HANDOVER_POLL_MS = 2000;

export function register(cli: Command): void {
  const install = registerInstall(cli, command => {
    const at = globals(command);
    const { paths, json } = at;
    const plan = loadPlan(paths.plan);
    const inLab = ofLab(plan);
    return {
      json,
      configs: paths.os,
      folder: paths.install,
      mirror: {
        folder: paths.mirror,
        // A server runs for long, and the plan may change meanwhile.
        get url() {
          return mirrorUrl(loadPlan(paths.plan));
        },
      },
      tls: {
        certificate: join(paths.pki, 'workstation', 'server.crt'),
        key: join(paths.pki, 'workstation', 'server.key'),
        ca: join(paths.pki, 'services', 'ca.crt'),
      },
      workstation: servedFrom(plan),
      subnet: plan.network.subnet,
      report: progressLine(),
      machines: machinesOf(plan),
      rolesOf: machine => plan.machines.find(({ name }) => name === machine)?.roles ?? [],
      enrollment: enrollmentOf(at),
      commandInLab: async () =>
        inLab && !process.env.STANDS_IN_FOR_WORKSTATION ? serveInLab(at) : undefined,
      commandInCluster: async words =>
        handedOverSince(paths.journal) === undefined
          ? undefined
          : inCluster(paths, [...(json ? ['--json'] : []), 'install', ...words]),
      replaced: signal => untilHandedOver(paths.journal, signal),
    };
  });
  registerJoin(install);
  registerHandover(install);
}

/** Two services would both answer a machine, and the cluster would wait for one that it never sees. */
async function untilHandedOver(journal: string, signal: AbortSignal): Promise<string> {
  while (!signal.aborted) {
    if (handedOverSince(journal) !== undefined) return 'the cluster';
    await sleep(HANDOVER_POLL_MS, undefined, { signal }).catch(() => {});
  }
  return new Promise(() => {});
}

/** The workstation's address in a lab exists in the lab's network only. */
async function serveInLab({ paths, json }: Globals): Promise<string[]> {
  const kfs = [
    join(CHECKOUT, 'kfs'),
    '--state',
    paths.root,
    '--plan',
    paths.plan,
    ...(json ? ['--json'] : []),
  ];
  return insideLabArgv(await new Lab(paths.lab).insidePid(), [...kfs, 'install', 'serve']);
}
