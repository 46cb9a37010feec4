/**
 * The plan as the rest of the program sees it, after `load.ts` has read, checked and completed it.
 * The zod schema in `schema.ts` is the source; this file names the parts others use.
 */
import type { z } from 'zod';
import type { Safeguard } from './safeguards.ts';

export { ofLab, subjectsOf } from '../../runner/plan.ts';

/** Roles that a machine of the plan can hold. */
export const ROLES = ['etcd', 'control', 'storage', 'node'] as const;
export type Role = (typeof ROLES)[number];

/** Where a step may run: `workstation`, a role, or a derived group. */
export const PLACES = [
  'workstation',
  ...ROLES,
  'all',
  'first',
  'new',
  ...ROLES.map(role => `new ${role}` as const),
] as const;

/** In place of a data disk: a partition of the system disk. */
export const SYSTEM_DISK = 'system';

export const CONSOLES = ['screen', 'ttyS0', 'ttyS1'] as const;

export interface PlannedMachine {
  name: string;
  mac: string;
  address: string;
  roles: Role[];
  /** System disk, a /dev path. */
  disk: string;
  /** What becomes of it if the system disk holds something else than this machine; default: `keep`. */
  contents?: 'keep' | 'erase' | undefined;
  /** Data disks, /dev paths or `SYSTEM_DISK`; never touched by the installer. */
  data: string[];
  console?: (typeof CONSOLES)[number] | undefined;
  power: 'manual' | 'lab';
}

/** Each module of `cluster/features/` adds the schema of its field. */
// biome-ignore lint/suspicious/noEmptyInterface: only an interface can be extended by other modules
export interface FeatureSchemas {}

type FeatureFields = { [Field in keyof FeatureSchemas]?: z.output<FeatureSchemas[Field]> };

export interface Plan extends FeatureFields {
  name: string;
  domain: string;
  network: {
    subnet: string;
    router: string;
    dns: string[];
    time: string[];
    /** The workstation's address on the machines' network, where they find the mirror. */
    workstation: string;
    /** Addresses for everybody else, `FIRST-LAST`, where the cluster serves DHCP. */
    devices?: string | undefined;
    /** Devices that always get the same address from the cluster's DHCP server. */
    reservations?: { name: string; mac: string; address: string }[] | undefined;
  };
  pods: string;
  services: string;
  api: { name: string; address: string };
  mirror: { port: number };
  /** Pinned versions by component, e.g. kubernetes: 1.37.2. */
  versions: Record<string, string>;
  ssh: {
    user: string;
    /** Private key file; default: the one the book makes in the state directory. */
    key?: string;
    /** Extra ssh_config that is read first (the lab's way in). */
    config?: string;
  };
  /** The fields that say `none`. */
  declined?: Safeguard[];
  /** In order; the first is the one that is brought up alone. */
  machines: PlannedMachine[];
}

/** The serial port that is a console besides the screen. A lab machine has one unless the plan says otherwise. */
export function serialPortOf(machine: PlannedMachine): string | undefined {
  const chosen = machine.console ?? (machine.power === 'lab' ? 'ttyS0' : 'screen');
  return chosen === 'screen' ? undefined : chosen;
}
