/** `kfs kubeconfig`: the way in for kubectl, Helm, k9s, and the like. */
import { resolve } from 'node:path';
import type { Command } from 'commander';
import { shellWord } from '../../../base/shell-word.ts';
import { createKubeconfig, defaultKubeconfig, renderKubeconfig } from '../../cluster/kubeconfig.ts';
import { openApi } from '../../lab/applications.ts';
import { loadPlan } from '../../plan/load.ts';
import { ofLab } from '../../plan/plan.ts';
import { globals } from '../context.ts';
import { printResult } from '../terminal/result.ts';

const HELP = `
The command never overwrites a file. For a lab, it also forwards a loopback
port to the API, now and whenever the lab is up. To use the file:

  eval "$(kfs kubeconfig)"`;

export function register(cli: Command): void {
  cli
    .command('kubeconfig')
    .description("write an administrator's kubeconfig for kubectl, Helm, and k9s")
    .argument('[file]', 'where to write it (default: in the state directory)')
    .addHelpText('after', HELP)
    .action(async (named: string | undefined, _options, command: Command) => {
      const context = globals(command);
      const { paths } = context;
      const plan = loadPlan(paths.plan);
      const file = named === undefined ? defaultKubeconfig(paths, plan) : resolve(named);
      const server = `https://${ofLab(plan) ? await openApi(paths, plan) : `${plan.api.address}:6443`}`;
      createKubeconfig(file, renderKubeconfig(paths, plan, server));
      printResult(context, { file, server }, `export KUBECONFIG=${shellWord(file)}`);
    });
}
