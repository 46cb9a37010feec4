/** The readings of a cluster that is complete and well, for tests to spoil. */
import { lab, machine } from '../../../testing/plan.ts';
import { parseKubernetes } from '../kubernetes.ts';
import { parsePulse } from '../pulse.ts';
import type { MachineSeen, Seen } from '../seen.ts';
import { parseStatus } from '../status.ts';
import { answer } from './answers.ts';

export const NOW = Date.parse('2027-01-01T12:00:00Z');

export const fresh = <T>(value: T) => ({ value, at: NOW - 1000, askedAt: NOW - 2000 });

/** The first three machines have all roles, and `n1` has the API's address and leads etcd. */
export function wellCluster(count = 3): Seen {
  const machines = Array.from({ length: count }, (_, at) =>
    machine(at + 1, at < 3 ? {} : { roles: ['storage', 'node'] }),
  );
  const names = machines.map(({ name }) => name);
  const three = parseKubernetes(JSON.parse(answer('nodes.json')), JSON.parse(answer('pods.json')));
  const like = (at: number) => three.nodes[at % 3]!;
  return {
    now: NOW,
    plan: lab({ machines }),
    workstation: {
      ...{ built: new Set(), installed: new Set(names), pinned: new Set(names), hasKubeconfig: true },
      ...{ joining: [], stuck: [], keysBackup: { at: NOW - 3_600_000, complete: true } },
      certificates: [{ file: 'people/admin.crt', daysLeft: 300, due: false }],
    },
    machines: new Map(names.map((name, at) => [name, answering(at)])),
    lab: new Map(),
    ceph: fresh({
      ...{ health: 'HEALTH_OK', checks: [], versions: ['18.2.7'], copies: [Math.min(count, 3)] },
      ...{ monitors: names.slice(0, 3), quorum: names.slice(0, 3) },
      metadataServers: { active: 1, standby: Math.min(count, 3) - 1 },
      space: { used: 2 ** 30, total: count * 10 * 2 ** 30 },
      groups: [{ state: 'active+clean', count: 81 }],
      disks: names.map((machine, at) => ({ name: `osd.${at}`, up: true, machine })),
    }),
    kubernetes: fresh({
      irreplaceable: count > 1 ? [] : names,
      nodes: names.map((name, at) => ({ ...like(at), name })),
      pods: names.flatMap((name, at) =>
        three.pods.filter(({ node }) => node === like(at).name).map(pod => ({ ...pod, node: name })),
      ),
    }),
  };
}

function answering(at: number): MachineSeen {
  const follower = answer('metrics.txt').replace(/^(etcd_server_is_leader) 1/m, '$1 0');
  const printed = at === 0 ? answer('ip.txt') + answer('metrics.txt') : at < 3 ? follower : '';
  return {
    since: NOW - 60_000,
    pulse: fresh(parsePulse(`keepalived\n${printed}`)),
    status: fresh(parseStatus({ output: answer('status.txt'), status: 0, timedOut: false })),
  };
}
