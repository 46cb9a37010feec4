/**
 * A workstation, and a cluster in a directory beside it. A stand-in for ssh runs the real scripts there with the real
 * tar. Only the programs that need a machine are replaced, and they write their calls into a log.
 */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { TestContext } from 'node:test';
import { standIns } from '../../../../base/testing/environment.ts';
import { statePaths } from '../../../../runner/state.ts';
import { emptyState, fullState } from '../../../pki/testing/lab.ts';
import { PLAN } from '../../../testing/plan.ts';

export function workstationAndCluster(t: TestContext) {
  const here = fullState();
  writeFileSync(here.plan, PLAN);
  const dir = emptyState().root;
  const program = standIns(t);
  /** `before` and `after` run around each script, which they find in `$script`. */
  const ssh = ({ before = '', after = '' } = {}) =>
    program(
      'ssh',
      `script=\${!#}\n${before}\nbash -c "\${script//\\/var\\/lib\\/shared/${dir}}" || exit\n${after}\ntrue`,
    );
  ssh();
  program('sudo', 'exec "$@"');
  for (const name of ['findmnt', 'ss']) program(name, 'echo found');
  for (const name of ['sync', 'systemctl']) program(name, `echo ${name} "$@" >> ${dir}/log`);
  const log = () => (existsSync(join(dir, 'log')) ? readFileSync(join(dir, 'log'), 'utf8') : '');
  return { here, there: statePaths(join(dir, 'kfs')), ssh, program, log };
}
