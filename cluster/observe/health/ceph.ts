/** Asks Ceph's monitors for disks, copies, and space. None of these commands needs a manager. */

import { z } from 'zod';
import { plain, plainText } from '../../../base/plain-line.ts';
import { lastLine } from '../../../base/words.ts';
import type { Machine } from '../../../runner/machine/machine.ts';
import type { Disk } from './model.ts';

export const CEPH_LIMIT_MS = 15_000;

/** One `ceph` for all commands, because its start costs more than they do. jq keeps the answer below a capture's limit. */
const SCRIPT = `systemctl is-active --quiet "ceph-mon@$KFS_MACHINE.service" || { echo 'its monitor is not running'; exit 1; }
printf '%s\\n' status 'osd tree' 'osd pool ls detail' 'mon dump' versions |
  sudo -n timeout 12 ceph --format=json 2> /dev/null |
  jq --slurp --compact-output 'if length < 5 then "no response from the monitors\\n" | halt_error else {
    health: .[0].health.status,
    checks: [.[0].health.checks[] | select(.muted | not) | .summary.message],
    quorum: .[0].quorum_names,
    metadataServers: (.[0].fsmap | if . then {
      active: [.by_rank[]? | select(.status == "up:active")] | length,
      standby: ((.["up:standby"] // 0) + ([.by_rank[]? | select(.status == "up:standby-replay")] | length))
    } else null end),
    space: (.[0].pgmap | {used: .bytes_used, total: .bytes_total}),
    groups: [.[0].pgmap.pgs_by_state[]? | {state: .state_name, count}],
    tree: [.[1].nodes[] | {id, name, type, status, children}],
    copies: [.[2][].size] | unique,
    monitors: [.[3].mons[].name],
    versions: [.[4].overall | keys[] | split(" ")[2]] | unique
  } end'`;

const answer = z.object({
  health: plainText,
  checks: z.array(plainText),
  quorum: z.array(plainText),
  metadataServers: z.object({ active: z.number(), standby: z.number() }).nullable(),
  space: z.object({ used: z.number(), total: z.number() }),
  groups: z.array(z.object({ state: plainText, count: z.number() })),
  tree: z.array(
    z.object({
      id: z.number(),
      name: plainText,
      type: z.string(),
      status: z.string().nullable(),
      children: z.array(z.number()).nullable(),
    }),
  ),
  /** How many copies the pools keep, each number once. */
  copies: z.array(z.number()),
  monitors: z.array(plainText),
  versions: z.array(plainText),
});

export interface Ceph extends Omit<z.infer<typeof answer>, 'tree'> {
  disks: (Disk & { machine: string })[];
}

export async function askCeph(machine: Machine, signal: AbortSignal): Promise<Ceph> {
  const { status, output } = await machine.capture(
    SCRIPT,
    { KFS_MACHINE: machine.name },
    CEPH_LIMIT_MS,
    signal,
  );
  if (status !== 0) throw new Error(plain(lastLine(output)) || 'no response from the monitors');
  const { tree, ...rest } = answer.parse(JSON.parse(output));
  const disks = tree
    .filter(({ type }) => type === 'osd')
    .map(({ id, name, status }) => ({
      name,
      up: status === 'up',
      machine: tree.find(({ children }) => children?.includes(id))?.name ?? '',
    }));
  return { ...rest, disks };
}

/** Whether placement groups in this state have all their copies. */
export const isClean = ({ state }: { state: string }): boolean => /^active\+clean\b/.test(state);
