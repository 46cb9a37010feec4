/** What the commands of `kfs install` know of the plan and of the state directory. */

import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Command } from 'commander';
import { Armings } from '../../../cluster/install/arming.ts';
import { machinesOf } from '../../../cluster/install/machines.ts';
import { Welcomes } from '../../../cluster/install/welcome/welcome.ts';
import { inCluster } from '../../../cluster/operate/handover/in-cluster.ts';
import { enrollmentOf } from '../../../cluster/operate/join/enrollment.ts';
import { loadPlan } from '../../../cluster/plan/load.ts';
import { mirrorUrl, servedFrom } from '../../../cluster/plan/served.ts';
import { Lab } from '../../../lab/lab.ts';
import { insideLabArgv } from '../../../lab/ssh.ts';
import { handedOverSince } from '../../../runner/journal/handover.ts';
import { ofLab } from '../../../runner/plan.ts';
import { CHECKOUT } from '../../../runner/state.ts';
import { globals } from '../../context.ts';
import { progressLine } from '../../terminal/progress.ts';

const HANDOVER_POLL_MS = 2000;

export function installContext(command: Command) {
  const at = globals(command);
  const { paths, json } = at;
  const plan = loadPlan(paths.plan);
  const ours = json ? ['--json'] : [];
  return {
    json,
    /** Of the machines' configs, `<machine>.ign`. Ours are made beside them. */
    configs: paths.os,
    /** Of the armings, and of what else is known about new machines. */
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
    rolesOf: (machine: string) => plan.machines.find(({ name }) => name === machine)?.roles ?? [],
    enrollment: enrollmentOf(at),
    /** The command to run instead of `serve`, because the workstation's address in a lab exists only in its network. */
    async commandInLab(): Promise<string[] | undefined> {
      if (!ofLab(plan) || process.env.STANDS_IN_FOR_WORKSTATION) return undefined;
      const kfs = [join(CHECKOUT, 'kfs'), '--state', paths.root, '--plan', paths.plan, ...ours];
      return insideLabArgv(await new Lab(paths.lab).insidePid(), [...kfs, 'install', 'serve']);
    },
    /** The command that does the same with the plan and the keys, while the cluster has them. */
    commandInCluster: async (words: string[]) =>
      handedOverSince(paths.journal) === undefined
        ? undefined
        : inCluster(paths, [...ours, 'install', ...words]),
    /** Two services would both answer a machine, and the cluster would wait for one that it never sees. */
    async handedOver(signal: AbortSignal): Promise<void> {
      while (!signal.aborted) {
        if (handedOverSince(paths.journal) !== undefined) return;
        await sleep(HANDOVER_POLL_MS, undefined, { signal }).catch(() => {});
      }
      return new Promise(() => {});
    },
  };
}

export type InstallContext = ReturnType<typeof installContext>;
export type Context = (command: Command) => InstallContext;

export const armings = ({ folder, enrollment }: InstallContext): Armings =>
  new Armings(folder, enrollment.machines);
export const welcomes = ({ folder }: InstallContext): Welcomes => new Welcomes(folder);
