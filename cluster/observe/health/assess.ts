/** From the readings to what page and terminal show. Pure. */
import { count, listed } from '../../../base/words.ts';
import { faultsOf } from './faults.ts';
import { historyOf } from './history.ts';
import { machineHealth } from './machines.ts';
import type { Finding, Health, MachineHealth, Pod } from './model.ts';
import { PAGES } from './pages.ts';
import { partsOf } from './parts.ts';
import { ailingPods, podFindings } from './pods.ts';
import { isCurrent } from './reading.ts';
import { hasCurrentStatus, type Seen } from './seen.ts';
import { warningsOf } from './warnings.ts';

export function assess(seen: Seen): Health {
  const { name, network, api } = seen.plan;
  const machines = seen.plan.machines.map(machine => machineHealth(seen, machine));
  const parts = partsOf(seen, machines);
  const faults = faultsOf(seen, machines);
  const history = historyOf(seen.plan, machines);
  const pods = isCurrent(seen.kubernetes, seen.now)
    ? ailingPods(seen.kubernetes.value?.pods ?? [], machines)
    : [];
  const { verdict, headline } = verdictOf(seen, machines, faults);
  const concerns = concernsOf(seen, pods);
  return {
    at: seen.now,
    name,
    network: { subnet: network.subnet, router: network.router, api: api.address },
    verdict,
    headline: (verdict === 'unwell' ? [headline, ...concerns] : [...concerns, headline]).join(' '),
    attention: verdict === 'well' && concerns.length > 0,
    readAt: { ceph: seen.ceph.at, kubernetes: seen.kubernetes.at },
    ...{ machines, parts, faults },
    warnings: [...exerciseOf(seen), ...podFindings(pods), ...warningsOf(seen, machines, parts, faults)],
    ...(history.length > 0 && { history }),
    changes: [],
  };
}

/** What no test of a machine shows, but a green headline would hide. */
function concernsOf({ workstation, kubernetes }: Seen, pods: Pod[]): string[] {
  const failing = pods.filter(({ problem }) => problem).length;
  return [
    workstation.exercise && 'An exercise is open.',
    kubernetes.problem && 'No API server responds.',
    failing > 0 && `${count(failing, 'pod fails', 'pods fail')}.`,
    pods.length > failing && `${count(pods.length - failing, 'pod isn’t', 'pods aren’t')} ready.`,
  ].filter(sentence => typeof sentence === 'string');
}

function exerciseOf({ workstation: { exercise } }: Seen): Finding[] {
  if (!exercise) return [];
  const next = `Fix the cause and run \`kfs exercise check ${exercise}\`, or give up with \`kfs exercise solve ${exercise}\`.`;
  return [
    { text: `The exercise ${exercise} has broken the cluster on purpose`, next, cure: PAGES.exercises },
  ];
}

/** Machines that haven't failed, but still owe an answer or the result of `kfs-status`. */
export const awaited = (seen: Seen, machines: MachineHealth[]): MachineHealth[] =>
  machines.filter(
    ({ name, state }) =>
      state === 'asking' || (state === 'answers' && !hasCurrentStatus(seen.machines.get(name)!)),
  );

function verdictOf(
  seen: Seen,
  all: MachineHealth[],
  faults: Finding[],
): Pick<Health, 'verdict' | 'headline'> {
  const members = all.filter(({ state, joining }) => state !== 'planned' && !joining);
  const names = (machines: MachineHealth[]) => listed(machines.map(({ name }) => name));
  if (faults.length > 0) {
    const silent = members.filter(({ state }) => state === 'silent');
    const tests = faults.length - silent.length;
    const sentences = [
      silent.length > 0 && `${names(silent)} ${silent.length === 1 ? 'doesn’t' : 'don’t'} respond.`,
      tests > 0 && `${count(tests, 'test fails', 'tests fail')}.`,
    ];
    return { verdict: 'unwell', headline: sentences.filter(Boolean).join(' ') };
  }
  const waiting = awaited(seen, members);
  if (waiting.length > 0) return { verdict: 'asking', headline: `Checking ${names(waiting)}…` };
  if (members.length === 0) return { verdict: 'empty', headline: 'No machine is installed yet.' };
  const [who, verb] =
    members.length === 1 ? [names(members), 'is up'] : [`All ${members.length} machines`, 'are up'];
  const tests = members.flatMap(({ status }) => status?.rows ?? []).length;
  const passed = tests > 0 ? `, and ${count(tests, 'test passes', 'tests pass')}` : '';
  return { verdict: 'well', headline: `${who} ${verb}${passed}.` };
}
