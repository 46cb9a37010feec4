/** Compares each moment with the one before, and says what has happened. */
import { count, listed } from '../../../base/words.ts';
import type { Change, Health, MachineHealth, Pod } from './model.ts';
import { POD_VERBS } from './pods.ts';

const KEPT = 100;

type Told = Omit<Change, 'at'>;
const told = (tone: Change['tone'], text: string): Told => ({ tone, text });
const either = (isGood: boolean, good: string, bad: string) =>
  isGood ? told('good', good) : told('bad', bad);

const DUTIES: Record<string, (machine: MachineHealth) => boolean> = {
  'has the virtual IP': ({ hasApiAddress }) => hasApiAddress === true,
  'is etcd’s leader': ({ etcd }) => etcd === 'leader',
};

export class Timeline {
  #changes: Change[] = [];
  #before: Health | undefined;
  /** By duty, the machine that had it last. A machine that pauses and still has its duty is no news. */
  readonly #holders = new Map<string, string>();
  #wasUnwell = false;

  /** Returns the newest changes, oldest first. */
  add(health: Health): Change[] {
    const remembered = [...this.#duties(health), ...this.#recovery(health)];
    const news = this.#before ? [...changesBetween(this.#before, health), ...remembered] : [];
    this.#before = health;
    this.#changes = [...this.#changes, ...news.map(change => ({ at: health.at, ...change }))].slice(-KEPT);
    return this.#changes;
  }

  /** Nobody has looked for a while, so a difference to the last moment would get the wrong time. */
  interrupt(): void {
    this.#before = undefined;
    this.#holders.clear();
  }

  #duties({ machines }: Health): Told[] {
    return Object.entries(DUTIES).flatMap(([duty, has]) => {
      const holders = machines.filter(machine => machine.state === 'answers' && has(machine));
      const name = holders.length === 1 ? holders[0]!.name : undefined;
      if (name === undefined || name === this.#holders.get(duty)) return [];
      this.#holders.set(duty, name);
      const isFirstAnswer = this.#before?.machines.some(was => was.name === name && was.state === 'asking');
      return isFirstAnswer ? [] : [told('moved', `${name} ${duty}`)];
    });
  }

  #recovery({ verdict, attention, parts }: Health): Told[] {
    const isKnown = parts.every(({ state }) => state !== 'asking');
    const isRecovered = this.#wasUnwell && verdict === 'well' && !attention && isKnown;
    this.#wasUnwell = verdict === 'unwell' || (this.#wasUnwell && !isRecovered);
    return isRecovered ? [told('good', 'The cluster is healthy again')] : [];
  }
}

function changesBetween(before: Health, after: Health): Told[] {
  return after.machines.flatMap(machine => {
    const was = before.machines.find(({ name }) => name === machine.name);
    if (!was) return [told('moved', `${machine.name} is new in the plan`)];
    return [reach, tests, storage, node].flatMap(compare => compare(was, machine));
  });
}

type Compare = (was: MachineHealth, now: MachineHealth) => Told[];

const POWER = { on: 'is switched on', off: 'is off', frozen: 'is frozen' };

const reach: Compare = (was, { name, lab, state }) => {
  const changes: Told[] = [];
  if (was.lab && lab && was.lab.power !== lab.power) {
    const text = `${name} ${was.lab.power === 'frozen' && lab.power === 'on' ? 'is thawed' : POWER[lab.power]}`;
    changes.push(either(lab.power === 'on', text, text));
  }
  if (was.lab && lab && was.lab.cable !== lab.cable)
    changes.push(either(lab.cable === 'in', `${name}’s cable is plugged in`, `${name}’s cable is pulled`));
  if (was.state === 'answers' && state === 'silent' && changes.length === 0)
    changes.push(told('bad', `${name} has stopped responding`));
  if (['silent', 'planned'].includes(was.state) && state === 'answers')
    changes.push(told('good', `${name} is up`));
  return changes;
};

const tests: Compare = (was, { name, status }) => {
  const flipped = (ok: boolean) =>
    (status?.rows ?? [])
      .filter(row => row.ok === ok && was.status?.rows.some(old => old.name === row.name && old.ok !== ok))
      .map(row => row.name);
  return [false, true].flatMap(ok => {
    const names = flipped(ok);
    const [noun, s] = names.length === 1 ? ['test', true] : ['tests', false];
    const subject = `On ${name}, the ${noun} ${listed(names)}`;
    return names.length > 0
      ? [either(ok, `${subject} ${s ? 'passes' : 'pass'} again`, `${subject} ${s ? 'fails' : 'fail'}`)]
      : [];
  });
};

const storage: Compare = ({ ceph: was }, { name, ceph }) => {
  if (!was || !ceph) return [];
  const disks = ceph.disks
    .filter(disk => was.disks.find(old => old.name === disk.name)?.up !== disk.up)
    .map(disk =>
      either(disk.up, `Ceph uses ${disk.name} on ${name}`, `Ceph marks ${disk.name} on ${name} down`),
    );
  if (!ceph.monitor || was.monitor === ceph.monitor) return disks;
  const monitor = `${name}’s monitor`;
  const isIn = ceph.monitor === 'in quorum';
  return [
    either(isIn, `${monitor} is in Ceph’s quorum`, `Ceph’s quorum continues without ${monitor}`),
    ...disks,
  ];
};

const node: Compare = ({ node: was }, { name, node }) => {
  if (!was || !node) return [];
  const changes =
    was.ready === node.ready
      ? []
      : [either(node.ready, `The node ${name} is ready`, `The node ${name} isn’t ready`)];
  const isSame = (one: Pod, other: Pod) => one.name === other.name && one.namespace === other.namespace;
  const works = (pod: Pod) => pod.ready && !pod.problem;
  const started = node.pods.filter(
    pod => works(pod) && !was.pods.some(old => works(old) && isSame(old, pod)),
  );
  for (const pod of node.pods)
    if (pod.problem && !was.pods.some(old => old.problem && isSame(old, pod)))
      changes.push(told('bad', `${pod.name} ${POD_VERBS[pod.problem.kind]} on ${name}`));
  if (started.length === 0 || !node.ready) return changes;
  const who = started.length > 2 ? count(started.length, 'pod') : listed(started.map(pod => pod.name));
  return [...changes, told('moved', `${who} ${started.length === 1 ? 'runs' : 'run'} on ${name}`)];
};
