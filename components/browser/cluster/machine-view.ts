/** What a machine's box and its details say, so that the two can't disagree. Pure. */
import type { Health, MachineHealth, PartId, Pod } from '../../../cluster/services/messages.ts';

export type Tone = 'good' | 'bad' | 'lead' | 'plain' | 'old';
export type MachineView = ReturnType<typeof machineView>;

export function machineView(machine: MachineHealth, { parts, readAt }: Health) {
  const { state, etcd, ceph, node, status, heardAt } = machine;
  const isSilent = state === 'silent';
  const isOld = (id: PartId) => parts.some(part => part.id === id && part.asOf !== undefined);
  const isUnheard = (id: PartId) => isSilent || (id === 'kubernetes' && node?.isOld === true);
  const layer = (
    name: string,
    value: string | undefined,
    at: number | undefined,
    old: boolean,
    tone: Tone,
  ) =>
    value ? [{ name, at, value: old ? `was ${value}` : value, tone: old ? ('old' as const) : tone }] : [];
  // Ceph and Kubernetes take most of a minute to notice a dead machine, and until then their good word counts for nothing.
  const reported = (name: string, id: 'ceph' | 'kubernetes', value: string | undefined, isGood: boolean) =>
    layer(name, value, readAt?.[id], isOld(id) || (isUnheard(id) && isGood), isGood ? 'plain' : 'bad');
  const up = ceph?.disks.filter(disk => disk.up).length;
  const passed = status?.rows.filter(({ ok }) => ok).length;
  const areTestsOld = isSilent || status?.isOld === true;
  const arePodsOld = isUnheard('kubernetes') || isOld('kubernetes') || node?.ready === false;
  const pods = node?.pods ?? [];
  const etcdTone = etcd === 'leader' ? 'lead' : etcd === 'stopped' || etcd === 'no leader' ? 'bad' : 'plain';
  const podTone = pods.some(({ problem }) => problem) ? 'bad' : 'plain';
  return {
    ...machine,
    ...conditionOf(machine),
    layers: [
      ...layer('etcd', etcd, heardAt, isSilent, etcdTone),
      ...reported('Monitor', 'ceph', ceph?.monitor, ceph?.monitor === 'in quorum'),
      ...reported(
        'Disks',
        'ceph',
        ceph?.disks[0] && `${up} of ${ceph.disks.length} up`,
        up === ceph?.disks.length,
      ),
      ...layer(
        'Tests',
        status && `${passed} of ${status.rows.length}`,
        status?.at,
        areTestsOld,
        passed === status?.rows.length ? 'plain' : 'bad',
      ),
      ...reported('Node', 'kubernetes', node?.status, node?.ready === true),
      ...layer(
        'Pods',
        node && `${pods.filter(({ ready }) => ready).length} of ${pods.length}`,
        readAt?.kubernetes,
        arePodsOld,
        podTone,
      ),
    ],
    tests: (status?.rows ?? []).map(row => ({ ...row, ...said(row.ok ? 'ok' : 'BAD', row.ok, areTestsOld) })),
    pods: pods.map(pod => ({ ...pod, ...said(podWords(pod), pod.ready && !pod.problem, arePodsOld) })),
  };
}

const said = (words: string, isGood: boolean, isOld: boolean): { words: string; tone: Tone } =>
  isOld ? { words: `was ${words}`, tone: 'old' } : { words, tone: isGood ? 'good' : 'bad' };

const podWords = ({ status, ready, problem }: Pod): string =>
  status !== 'Running' ? status : problem ? 'crashing' : ready ? status : 'not ready';

function conditionOf({ state, joining, lab, status }: MachineHealth): {
  words: string;
  tone: 'good' | 'bad' | 'plain';
} {
  if (joining) return { words: 'joining', tone: 'plain' };
  if (state === 'planned') return { words: 'not installed', tone: 'plain' };
  if (state === 'asking' || (state === 'answers' && status?.isOld))
    return { words: 'checking', tone: 'plain' };
  if (state === 'answers')
    return status?.rows.some(({ ok }) => !ok)
      ? { words: 'unhealthy', tone: 'bad' }
      : { words: 'up', tone: 'good' };
  if (lab && lab.power !== 'on') return { words: lab.power, tone: 'bad' };
  return { words: lab?.cable === 'out' ? 'cable out' : 'unreachable', tone: 'bad' };
}
