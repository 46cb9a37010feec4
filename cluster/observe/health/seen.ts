/** All readings at one moment. What follows from them is a pure function of this. */

import type { LabState } from '../../in-lab/messages.ts';
import type { Plan } from '../../plan/plan.ts';
import type { Ceph } from './ceph.ts';
import type { Kubernetes } from './kubernetes.ts';
import type { Pulse } from './pulse.ts';
import type { Reading } from './reading.ts';
import type { Status } from './status.ts';
import type { Workstation } from './workstation.ts';

/** A machine that hasn't answered for so long is silent. A page asks once a second, so it shows that within ten. */
const SILENT_MS = 8000;
/** For the first answer, because a login to a busy machine is slow. ssh itself gives up a dead one after ten seconds. */
const LOGIN_MS = 30_000;

export interface Seen {
  now: number;
  plan: Plan;
  workstation: Workstation;
  /** Why `workstation` is no longer renewed. */
  workstationProblem?: Error | undefined;
  /** Only those that are asked. */
  machines: Map<string, MachineSeen>;
  lab: Map<string, LabState>;
  ceph: Reading<Ceph>;
  kubernetes: Reading<Kubernetes>;
}

export interface MachineSeen {
  /** When it was first asked. */
  since: number;
  /** When it came back. What `kfs-status` said before that no longer counts. */
  backAt?: number;
  /** When the lab last had it off, frozen, or without its cable. Only a later answer counts. */
  goneAt?: number;
  pulse: Reading<Pulse>;
  status: Reading<Status>;
}

export function reachOf(
  { since, goneAt = -1, pulse }: MachineSeen,
  now: number,
): 'answers' | 'silent' | 'asking' {
  if (pulse.problem || goneAt >= (pulse.at ?? 0)) return 'silent';
  if (pulse.at === undefined) return now - since > LOGIN_MS ? 'silent' : 'asking';
  return now - pulse.at > SILENT_MS ? 'silent' : 'answers';
}

export const hasCurrentStatus = ({ status, backAt }: MachineSeen): boolean =>
  status.askedAt !== undefined && status.askedAt >= (backAt ?? 0);

/** The lab knows at once that a machine can't answer, so nobody has to wait for its silence. */
export const isUnplugged = (lab: LabState | undefined): boolean =>
  lab !== undefined && (lab.power !== 'on' || lab.cable === 'out');
