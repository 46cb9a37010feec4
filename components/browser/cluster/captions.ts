/** What the recording of a power cut teaches, phase by phase. Every name, count, and time comes from the recording. */
import type { Health, Recording } from '../../../cluster/services/messages.ts';
import { momentOf } from './moments.ts';

export interface Caption {
  /** From the beginning of the recording. */
  second: number;
  title: string;
  text: string;
  see?: Health['faults'][number]['cure'];
}

const TIMEOUTS = { title: 'Failover timeouts', path: 'many-machines/scale-out-files/' };
const EVICTION = { title: 'Pod spreading and eviction', path: 'many-machines/scale-out-pods/' };
/** Kubernetes' default for a pod on an unreachable node. */
const TOLERATION_MS = 300_000;

/** Empty unless a machine loses power. A phase that the recording doesn't reach has no caption. */
export function captionsOf(recording: Recording): Caption[] {
  const moments = recording.frames.map(({ at }) => momentOf(recording, at));
  const cut = moments.find(({ machines }) => machines.some(({ lab }) => lab?.power === 'off'));
  const name = cut?.machines.find(({ lab }) => lab?.power === 'off')?.name;
  if (!cut || !name) return [];
  const victim = ({ machines }: Pick<Health, 'machines'>) => machines.find(machine => machine.name === name)!;
  const after = (from: Health | undefined, test: (moment: Health) => unknown) =>
    from && moments.find(moment => moment.at >= from.at && test(moment));
  const secondOf = ({ at }: Health) => Math.ceil((at - recording.first.at) / 1000);
  const sinceCut = ({ at }: Health) => `${Math.max(1, Math.round((at - cut.at) / 1000))}\u00a0s`;

  const before = victim(recording.first);
  const pods = before.node?.pods ?? [];
  const back = after(cut, moment => victim(moment).lab?.power === 'on');
  const outage = moments.filter(({ at }) => at >= cut.at && at < (back?.at ?? Number.POSITIVE_INFINITY));
  const notReady = outage.find(moment => victim(moment).node?.ready === false);
  const healthy = after(back, ({ verdict }) => verdict === 'well');

  const takeover = (what: string, has: (machine: Health['machines'][number]) => unknown): string[] => {
    const heirIn = ({ machines }: Health) => machines.find(machine => machine.name !== name && has(machine));
    const moment = has(before) ? outage.find(heirIn) : undefined;
    return moment ? [`${heirIn(moment)?.name} ${what} after ${sinceCut(moment)}`] : [];
  };
  const takeovers = [
    ...takeover('holds the API’s virtual IP', ({ hasApiAddress }) => hasApiAddress),
    ...takeover('is etcd’s leader', ({ etcd }) => etcd === 'leader'),
  ];

  const evictions = (from: Health): string => {
    const last = outage.findLast(({ at }) => at < from.at + TOLERATION_MS - 10_000) ?? from;
    const left = victim(last).node?.pods.filter(({ status }) => status !== 'Terminating') ?? [];
    const waiting = pods.filter(pod => left.some(({ name }) => name === pod.name)).length;
    const evicted = pods.length - waiting;
    return evicted === 0
      ? `All its ${pods.length} pods stay`
      : `Of its ${pods.length} pods, ${evicted} can safely run elsewhere at once, and a short toleration gets them evicted and replaced. The other ${waiting} stay`;
  };

  return [
    {
      second: 0,
      title: 'Before',
      text: `${name} runs ${pods.length} pods${before.hasApiAddress ? ', holds the API’s virtual IP' : ''}${before.etcd === 'leader' ? ', and leads etcd' : ''}. It’s about to lose power.`,
    },
    {
      second: secondOf(cut),
      title: 'Power cut',
      text: `${name} is off. ${takeovers.length > 0 ? `${takeovers.join(', and ')}. ` : ''}Kubernetes still reports the node as Ready, because a dead machine can’t announce itself: its kubelet just stops renewing a lease. The node controller allows at least 50\u00a0s for that, in case the machine is only slow.`,
      see: TIMEOUTS,
    },
    notReady && {
      second: secondOf(notReady),
      title: 'NotReady',
      text: `After ${sinceCut(notReady)}, ${name} is NotReady. ${evictions(notReady)}. A DaemonSet’s pods never move, and other pods wait five minutes by default: from outside, a dead machine looks like an unplugged one whose pods still run.`,
      see: EVICTION,
    },
    back && {
      second: secondOf(back),
      title: 'Power is back',
      text: `${name} boots, and rejoins etcd and Ceph by itself. Its kubelet restarts the pods that waited. Any replacements stay where they are, because Kubernetes doesn’t move a running pod.`,
    },
    healthy && {
      second: secondOf(healthy),
      title: 'Recovered',
      text: `The cluster is healthy again, ${sinceCut(healthy)} after the power cut.`,
    },
  ].filter(caption => caption !== undefined);
}
