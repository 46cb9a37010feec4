/** What the plan says of a machine's installation, in the installer's words. */

import type { Job } from '../../software/os-image/job.ts';
import { type Plan, type PlannedMachine, SYSTEM_DISK, serialPortOf } from '../plan/plan.ts';
import { mirrorUrl } from '../plan/served.ts';
import type { InstallMachine } from './arming.ts';
import type { OwnAddress } from './own-address.ts';

/** The workstation's clock is asked first: it has signed the certificates. */
export const jobOf = (plan: Plan, machine: PlannedMachine): Job => ({
  name: machine.name,
  disk: machine.disk,
  erase: machine.contents === 'erase',
  osd: machine.data.includes(SYSTEM_DISK),
  serial: serialPortOf(machine),
  time: [mirrorUrl(plan), ...plan.network.time],
});

export const machinesOf = (plan: Plan): InstallMachine[] =>
  plan.machines.map(machine => ({
    ...jobOf(plan, machine),
    ...{ mac: machine.mac, address: machine.address },
    ...(plan.network.devices && { own: ownAddressOf(plan, machine) }),
  }));

/** For the machine's own files. A cluster that assigns the addresses may not know a new machine yet. */
export function ownAddressOf({ network }: Plan, { address }: PlannedMachine): OwnAddress {
  const bits = network.subnet.split('/')[1];
  return { address: `${address}/${bits}`, router: network.router, dns: network.dns };
}
