/** What the commands of `kfs install` know of the plan and of the state directory. */
import type { Command } from 'commander';
import { Armings, type InstallMachine } from '../../../cluster/install/arming.ts';
import type { Enrollment } from '../../../cluster/install/welcome/describer.ts';
import { Welcomes } from '../../../cluster/install/welcome/welcome.ts';
import type { Role } from '../../../cluster/plan/plan.ts';
import type { Report } from '../../../software/builder/cache.ts';

export interface InstallContext {
  json: boolean;
  /** Folder of the machines' configs, `<machine>.ign`; ours are made beside them. */
  configs: string;
  /** Folder of the armings, and of what else is known about new machines. */
  folder: string;
  mirror: { folder: string; url: string };
  tls: { certificate: string; key: string; ca: string };
  /** The workstation's address in the machines' network. */
  workstation: string;
  /** CIDR of the machines' network. */
  subnet: string;
  report: Report;
  machines: InstallMachine[];
  rolesOf(machine: string): Role[];
  enrollment: Enrollment;
  /** The command to be run instead of this one where the machines' network is not this computer's: in a lab. */
  commandInLab(): Promise<string[] | undefined>;
  /** The command that does the same with the plan and the keys, while somebody else has them. */
  commandInCluster(words: string[]): Promise<string[] | undefined>;
  /** Resolves when somebody else installs the machines from now on, with who does. */
  replaced(signal: AbortSignal): Promise<string>;
}
export type Context = (command: Command) => InstallContext;

export const armings = ({ folder, enrollment }: InstallContext): Armings =>
  new Armings(folder, enrollment.machines);
export const welcomes = ({ folder }: InstallContext): Welcomes => new Welcomes(folder);
