/** The cheap question that every machine gets every few seconds. It needs no `sudo`, so it leaves nothing in the log. */
import { plain } from '../../../base/plain-line.ts';
import type { Machine, Monitor } from '../../../runner/machine/machine.ts';
import type { MachineHealth } from './model.ts';

export interface Pulse {
  addresses: string[];
  versions: Record<string, string>;
  /** New at each boot. */
  bootId?: string;
  /** It can take the API's address. */
  keepalived?: true;
  etcd?: MachineHealth['etcd'];
}

const SCRIPT = `read -r kernel < /proc/sys/kernel/osrelease
read -r boot < /proc/sys/kernel/random/boot_id
echo "kernel $kernel"
echo "boot $boot"
ip -oneline -4 address show to "$KFS_API_ADDRESS/32"
test ! -e /run/keepalived/vrrp.pid || echo keepalived
if [[ " $KFS_ROLES " == *" etcd "* ]]; then
  curl --silent --noproxy '*' --max-time 10 http://127.0.0.1:2381/metrics |
    grep --extended-regexp '^etcd_server_(is_leader|has_leader|is_learner|version)[ {]' ||
    { systemctl is-enabled --quiet etcd.service && echo etcd_enabled; }
fi`;

/** `heard` gets no answer for a bare sign of life. */
export function followPulse(
  machine: Machine,
  { roles, api, due }: { roles: string[]; api: string; due: Monitor['due'] },
  heard: (answer?: Pulse) => void,
  signal: AbortSignal,
): Promise<never> {
  const env = { KFS_ROLES: roles.join(' '), KFS_API_ADDRESS: api };
  const parse = (output?: string) => heard(output === undefined ? undefined : parsePulse(output));
  return machine.monitor({ script: SCRIPT, env, due, heard: parse }, signal);
}

export function parsePulse(output: string): Pulse {
  const kernel = /^kernel (.+)$/m.exec(output)?.[1];
  const version = /^etcd_server_version\{server_version="([^"]+)"/m.exec(output)?.[1];
  const bootId = /^boot (\S+)$/m.exec(output)?.[1];
  const etcd = etcdOf(output);
  return {
    addresses: [...output.matchAll(/ inet ([\d.]+)/g)].map(match => match[1]!),
    versions: { ...(kernel && { Linux: plain(kernel) }), ...(version && { etcd: plain(version) }) },
    ...(bootId && { bootId }),
    ...(/^keepalived$/m.test(output) && { keepalived: true }),
    ...(etcd && { etcd }),
  };
}

function etcdOf(output: string): Pulse['etcd'] {
  const lines = output.split('\n');
  if (lines.includes('etcd_enabled')) return 'stopped';
  if (lines.includes('etcd_server_has_leader 0')) return 'no leader';
  if (lines.includes('etcd_server_is_leader 1')) return 'leader';
  if (lines.includes('etcd_server_is_learner 1')) return 'learner';
  return lines.includes('etcd_server_has_leader 1') ? 'follower' : undefined;
}
