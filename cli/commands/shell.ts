/** `kfs shell`: a terminal with what the workstation's steps see, like the one on the page. */
import { userInfo } from 'node:os';
import type { Command } from 'commander';
import { KfsError } from '../../base/errors.ts';
import { CLUSTER_RULES } from '../../cluster/plan/for-runner.ts';
import { loadPlanIfAny } from '../../cluster/plan/load.ts';
import { globals } from '../context.ts';
import { handTerminal } from '../terminal/foreground.ts';

const HELP = `
The shell has the plan's variables, kfs itself, and the commands that the book
has installed so far, such as kubectl, helm, gitops, sops, and logsql. After a
change to the plan, open a new one. A command keeps its own exit code.

  kfs shell                        open your shell, until you type exit
  kfs shell kubectl get pods -A    run one command`;

export function register(cli: Command): void {
  cli
    .command('shell')
    .argument('[command...]', 'a program with its arguments (default: your shell)')
    .addHelpText('after', HELP)
    .action(async (words: string[], _flags: object, command: Command) => {
      const { paths } = globals(command);
      const plan = loadPlanIfAny(paths.plan);
      Object.assign(process.env, CLUSTER_RULES.environment(plan, paths, 'workstation', 'workstation'));
      if (words.length === 0)
        process.stderr.write(`This shell has the book's commands and variables. To leave it, type exit.\n`);
      // Not a login shell, because Debian's /etc/profile would replace PATH.
      const argv = words.length > 0 ? words : [process.env.SHELL || userInfo().shell || 'bash'];
      await handTerminal(argv).catch((cause: NodeJS.ErrnoException) => {
        if (cause.code !== 'ENOENT') throw cause;
        const next = /\s/.test(argv[0]!)
          ? "leave out the quotes, or write: kfs shell bash -c 'COMMANDS'"
          : `check the name, or run the chapter that installs it. The book's commands are in ${paths.bin}`;
        throw new KfsError('usage', `there is no command ${argv[0]}`, { next, cause });
      });
    });
}
