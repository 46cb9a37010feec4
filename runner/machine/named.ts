/** The machine of a name: the workstation itself, or a host of the ssh configuration. */
import type { StatePaths } from '../state.ts';
import { localMachine } from './local.ts';
import type { Machine } from './machine.ts';
import { sshMachine } from './ssh.ts';

/** Without `sshConfig`, ssh reads the user's own configuration. */
type Paths = Pick<StatePaths, 'jobs' | 'work'> & { sshConfig: string | undefined };

export const machineNamed = (name: string, { jobs, work, sshConfig }: Paths): Machine =>
  name === 'workstation'
    ? localMachine(name, { spool: jobs, workdir: work })
    : sshMachine({ name, configFile: sshConfig });
