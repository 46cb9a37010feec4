/** Each process belongs to a unit or a pod, which its cgroup names. */
import { posix } from 'node:path';
import type { Step } from '../../../runner/book/manifest.ts';
import { type Item, type ProcessItem, standingOf } from './model/model.ts';
import type { Scene } from './scene.ts';

/** The kernel cuts a process's name to this length. */
const NAME_LENGTH = 15;

export function judgeProcesses(items: Map<string, Item>, scene: Scene): Map<number, ProcessItem> {
  return new Map(
    scene.inventory.processes.map(({ pid, name, user, binary, cgroup }) => {
      const program = posix.basename(binary);
      const whole = name.length === NAME_LENGTH && program.startsWith(name) ? program : name;
      const common = { kind: 'process', name: `${whole}[${pid}]`, user } as const;
      const uid = /^\/kubepods.*?pod([0-9a-f_-]{32,36})\b/.exec(cgroup)?.[1]?.replaceAll('_', '-');
      return [
        pid,
        { ...common, ...(uid ? inPod(uid, scene) : inUnit(cgroup, items.get(binary), items, scene)) },
      ];
    }),
  );
}

type Judgment = Omit<ProcessItem, 'kind' | 'name' | 'user'>;

function inPod(uid: string, { inventory, manifest, origins }: Scene): Judgment {
  const [namespace, name] = inventory.pods.find(pod => pod.endsWith(`_${uid}`))?.split('_') ?? [];
  if (!name) return { verdict: 'process-pod', pod: uid };
  const pod = `${namespace}/${name}`;
  const step = stepOfPod(pod, manifest.steps);
  return {
    verdict: 'process-pod',
    pod,
    ...(step && { origin: origins.author({ by: 'step', step: step.id }) }),
  };
}

const WORKLOAD =
  /^kind: (?:Deployment|DaemonSet|StatefulSet)\nmetadata:[\s{]+name: ([\w.-]+)[\s,]+namespace: ([\w-]+)/gm;
/** What a controller appends: an ordinal, or one or two groups from Kubernetes' alphabet without vowels. */
const SUFFIX = /-(\d+|([b-df-hj-np-tv-xz24-9]{6,10}-)?[b-df-hj-np-tv-xz24-9]{5})$/;

/** The step whose text has the pod's workload. */
export function stepOfPod(pod: string, steps: Step[]): Step | undefined {
  const workload = pod.replace(SUFFIX, '');
  return steps.find(
    ({ text, exercise }) =>
      !exercise &&
      [...text.matchAll(WORKLOAD)].some(([, name, namespace]) => `${namespace}/${name}` === workload),
  );
}

function inUnit(
  cgroup: string,
  binary: Item | undefined,
  items: Map<string, Item>,
  { notes, fits }: Scene,
): Judgment {
  const unit = items.get(cgroup.split('/').find(part => part !== '' && !part.endsWith('.slice')) ?? '');
  const common = { ...(unit && { unit: unit.name }), ...(binary && { uses: [binary.name] }) };
  if (!unit || [unit, binary].some(item => item && standingOf(item) === 'unexplained'))
    return { verdict: 'process-foreign', ...common };
  const isLogin =
    cgroup.startsWith('/user.slice/') || notes.units.some(one => one.login && fits(one.name, unit.name));
  if (isLogin) return { verdict: 'process-login', ...common };
  const { origin } = unit;
  const purpose = binary?.purpose ?? unit.purpose;
  return {
    verdict: 'process',
    ...common,
    ...(origin !== undefined && { origin }),
    ...(purpose && { purpose }),
  };
}
