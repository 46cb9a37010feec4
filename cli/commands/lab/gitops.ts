/** `kfs lab gitops`: a Git server for Flux. */
import { Argument, type Command } from 'commander';
import { type GitServerStatus, setGitServer } from '../../../cluster/in-lab/git-server.ts';
import { globals } from '../../context.ts';
import { printResult } from '../../terminal/result.ts';
import { reporter } from './print.ts';

export function registerGitops(lab: Command): void {
  lab
    .command('gitops')
    .description('run a Git server for Flux, clone its repository, and add it to a plan that names no other')
    .addArgument(
      new Argument('[state]', 'the state of the server, which keeps its data')
        .choices(['on', 'off'])
        .default('on'),
    )
    .action(async (state: GitServerStatus['state'], _options, command: Command) => {
      const context = globals(command);
      const server = await setGitServer(context.paths, state, reporter(context.json));
      const { folder, repository, inPlan, clone } = server;
      const use = inPlan
        ? `the plan has gitops.repository: ${repository}\nyour clone is in ${clone}`
        : 'to use it, run `kfs lab gitops` with a plan that lacks `gitops`';
      printResult(context, server, `the Git server is ${state}, and its data is in ${folder}\n${use}`);
    });
}
