/** What makes a cluster unhealthy: a machine that doesn't respond, a test of `kfs-status` that fails, or data without a backup. */

import { KfsError } from '../../../base/errors.ts';
import { plain } from '../../../base/plain-line.ts';
import { cureOfTest } from './cures.ts';
import type { Finding, MachineHealth } from './model.ts';
import { PAGES } from './pages.ts';
import { isUnplugged, type Seen } from './seen.ts';
import { OF_CLUSTER } from './status.ts';
import { unsavedFaults } from './unsaved.ts';

/** A fault of the whole cluster is named once, for the first machine that reports it. */
export function faultsOf(seen: Seen, machines: MachineHealth[]): Finding[] {
  const named = new Set<string>();
  return [...machines.flatMap(machine => faultsOfMachine(seen, machine, named)), ...unsavedFaults(seen)];
}

/** A machine that is still joining reboots and lacks services, and neither is a fault. */
function faultsOfMachine(seen: Seen, machine: MachineHealth, named: Set<string>): Finding[] {
  const { name, state, joining, status } = machine;
  if (joining) return [];
  if (state === 'silent') return [{ machine: name, ...silence(seen, machine) }];
  if (state !== 'answers' || !status || status.isOld) return [];
  const failed = status.rows.filter(row => !row.ok && !named.has(row.name + row.text));
  for (const row of failed) if (OF_CLUSTER.includes(row.name)) named.add(row.name + row.text);
  return failed.map(row => ({
    machine: name,
    text: `${name}: the test ${row.name} fails${row.text && `: ${row.text}`}`,
    ...cureOfTest(row.name, name),
  }));
}

/** Why a machine of the lab can't respond, if the lab knows. */
export function unplugged(
  name: string,
  lab: MachineHealth['lab'],
): Pick<Finding, 'text' | 'next'> | undefined {
  if (lab?.power === 'off')
    return { text: `${name} is off`, next: `Switch it on: \`kfs lab power ${name} on\`.` };
  if (lab?.power === 'frozen')
    return { text: `${name} is frozen`, next: `Thaw it: \`kfs lab power ${name} thaw\`.` };
  if (lab?.cable !== 'out') return undefined;
  return { text: `${name}’s cable is unplugged`, next: `Plug it in: \`kfs lab cable ${name} in\`.` };
}

function silence({ machines, plan }: Seen, { name, lab }: MachineHealth): Omit<Finding, 'machine'> {
  const found = (text: string, next: string, cure = isUnplugged(lab) ? PAGES.drills : PAGES.machine) => ({
    text,
    next,
    cure,
  });
  const off = unplugged(name, lab);
  if (off) return found(off.text, off.next);
  const problem = machines.get(name)?.pulse.problem;
  if (problem instanceof KfsError && problem.code !== 'machine-unreachable')
    return found(plain(problem.message), problem.next ?? `Log in to ${name} yourself.`);
  const text = `${name} doesn’t respond`;
  if (lab) return found(text, `If it’s starting, wait. Otherwise, see \`kfs lab console ${name}\`.`);
  if (plan.machines.find(machine => machine.name === name)?.power === 'lab')
    return found(text, 'Start the lab: `kfs lab up`.');
  const next = 'Check its power, its cable, and its screen.';
  return plan.machines.length > 1
    ? found(text, `${next} If it’s broken, replace it.`, PAGES.replace)
    : found(text, next);
}
