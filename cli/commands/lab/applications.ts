/** `kfs lab applications`: the lab's web sites in the reader's own browser. */
import type { Command } from 'commander';
import { openDoor } from '../../../cluster/in-lab/applications.ts';
import { globals } from '../../context.ts';
import { printResult } from '../../terminal/result.ts';

export function registerApplications(lab: Command): void {
  lab
    .command('applications')
    .description('forward a loopback port to the Gateway, and add `applications` to a plan that lacks it')
    .action(async (_options, command: Command) => {
      const context = globals(command);
      const opened = await openDoor(context.paths);
      const { door, domain, sites } = opened;
      const lines = [
        `${door} leads to the Gateway, for: ${sites.join(' ')}`,
        `to visit them: chromium --host-resolver-rules='MAP *.${domain} ${door}'`,
      ];
      printResult(context, opened, lines.join('\n'));
    });
}
