/** What to do first about a test that fails. */
import { ALERT_KINDS, runsOnWorkstation } from './alert-kinds.ts';
import type { Finding } from './model.ts';
import { PAGES } from './pages.ts';
import { ITSELF } from './status.ts';

export type Cure = Pick<Finding, 'next' | 'cure'>;

/** A test that the reader or a later edition has added is traced. Its name must be fit for a command that is pasted. */
export function cureOfTest(name: string, machine: string): Cure {
  const isTraceable = /^[\w.-]+$/.test(name) && name !== ITSELF;
  const trace = isTraceable ? `sudo sh -eux /etc/kfs/status.d/${name}.sh` : 'sudo kfs-status';
  const { command = trace, page = PAGES.status } = ALERT_KINDS.get(name) ?? {};
  return {
    next: `On ${runsOnWorkstation(command) ? 'the workstation' : machine}, run \`${command}\`.`,
    cure: page,
  };
}

export const RENEW = cureOfTest('certificates', '');
