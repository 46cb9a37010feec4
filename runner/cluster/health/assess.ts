/** From the readings to what page and terminal show. Pure. */
import { faultsOf } from './faults.ts';
import { historyOf } from './history.ts';
import { machineHealth } from './machines.ts';
import type { Finding, Health, MachineHealth } from './model.ts';
import { partsOf } from './parts.ts';
import { hasCurrentStatus, type Seen } from './seen.ts';
import { warningsOf } from './warnings.ts';
import { count, listed } from './words.ts';

export function assess(seen: Seen): Health {
  const { name, network, api } = seen.plan;
  const machines = seen.plan.machines.map(machine => machineHealth(seen, machine));
  const parts = partsOf(seen, machines);
  const faults = faultsOf(seen, machines);
  const history = historyOf(seen.plan, machines);
  return {
    at: seen.now,
    name,
    network: { subnet: network.subnet, router: network.router, api: api.address },
    ...verdictOf(seen, machines, faults),
    ...{ machines, parts, faults },
    warnings: warningsOf(seen, machines, parts, faults),
    ...(history.length > 0 && { history }),
    changes: [],
  };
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
