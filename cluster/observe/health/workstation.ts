/** What the state directory knows about the cluster: progress, keys, backups, and machines on their way in. */

import { existsSync, globSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { Cell } from '../../../runner/events.ts';
import type { StatePaths } from '../../../runner/state.ts';
import { STEPS } from '../../known-steps.ts';
import { kubeconfigFile } from '../../kubernetes/identity.ts';
import type { Setback } from '../../operate/join/setbacks.ts';
import { stuckMachines, waitingMachines } from '../../operate/join/waiting.ts';
import { inventory } from '../../pki/inventory.ts';
import { adviceOnBackup } from '../../pki/unsaved.ts';
import type { Plan } from '../../plan/plan.ts';

export interface Workstation {
  /** Steps that were proven once, on any machine. A newer edition makes them stale, but what they built is still there. */
  built: Set<string>;
  /** Machines that have their operating system. */
  installed: Set<string>;
  /** Machines whose host key is pinned. The others can't be asked. */
  pinned: Set<string>;
  hasKubeconfig: boolean;
  /** The name of the exercise that is open. */
  exercise?: string;
  joining: string[];
  stuck: Setback[];
  /** Soonest end first. */
  certificates: { file: string; daysLeft: number; due: boolean; problem?: string }[];
  keysBackup?: { at: number; complete: boolean };
  /** The newest snapshot of etcd that was copied here. */
  snapshotAt?: number;
}

export async function readWorkstation(paths: StatePaths, plan: Plan, cells: Cell[]): Promise<Workstation> {
  const proven = cells.filter(
    ({ status, provenAt }) => provenAt !== undefined || ['done', 'stale', 'drifted'].includes(status),
  );
  const backups = globSync('backup*.pem', { cwd: paths.root }).map(file => statSync(join(paths.root, file)));
  const snapshotAt = newestSnapshot(globSync('snapshots/etcd-*.db', { cwd: paths.root }));
  const { unprepared, installed } = await waitingMachines(paths, plan);
  return {
    built: new Set(proven.map(({ step }) => step)),
    installed: new Set(
      proven.filter(({ step }) => step === STEPS.health.machines).map(({ subject }) => subject),
    ),
    pinned: pinnedNames(paths.knownHosts),
    hasKubeconfig: existsSync(kubeconfigFile(paths)),
    exercise: cells.find(({ exercise }) => exercise === 'broken')?.step.replace(/^exercise-/, ''),
    // A member that only has steps to catch up on isn't among them, so its silence is a fault.
    joining: [...unprepared, ...installed],
    stuck: await stuckMachines(paths, plan),
    certificates: inventory(paths.pki).sort((a, b) => a.notAfter.localeCompare(b.notAfter)),
    ...(backups.length > 0 && {
      keysBackup: { at: Math.max(...backups.map(file => file.mtimeMs)), complete: !adviceOnBackup(paths) },
    }),
    ...(snapshotAt !== undefined && { snapshotAt }),
  };
}

/** From texts that contain a name such as `etcd-20261225T020115Z.db`. */
export function newestSnapshot(texts: string[]): number | undefined {
  const times = texts
    .flatMap(text => [...text.matchAll(/etcd-(\d{4})(\d\d)(\d\d)T(\d\d)(\d\d)(\d\d)Z\.db/g)])
    .map(([, y, mo, d, h, mi, s]) => Date.parse(`${y}-${mo}-${d}T${h}:${mi}:${s}Z`))
    .filter(time => !Number.isNaN(time));
  return times.length > 0 ? Math.max(...times) : undefined;
}

function pinnedNames(knownHosts: string): Set<string> {
  const lines = existsSync(knownHosts) ? readFileSync(knownHosts, 'utf8').split('\n') : [];
  return new Set(lines.flatMap(line => line.split(' ', 1)[0]!.split(',')));
}
