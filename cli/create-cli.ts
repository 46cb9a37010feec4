/** Puts the global options and the commands together. */
import { Command, Help } from 'commander';
import manifest from '../package.json' with { type: 'json' };
import { DEFAULT_STATE } from '../runner/state.ts';
import { COMMANDS } from './commands.ts';
import { notEmpty } from './values.ts';

/** These work whatever the state directory contains. */
const WITHOUT_STATE = ['lint', 'build', 'program', 'test', 'bench', 'complete'];

const EPILOGUE = `
Exit codes:
  0    success
  1    something failed, or the book or the plan has a mistake
  2    the command line is wrong
  3    the command couldn't begin
  130  you interrupted it`;

/** The program, ready to parse. Only the `wanted` commands are loaded, and the others are only listed. */
export async function createCli(wanted = COMMANDS.map(({ name }) => name), json = false): Promise<Command> {
  const { version } = manifest;
  const cli = new Command('kfs')
    .description('Kubernetes From Scratch: a book whose steps run on your machines.')
    .option(
      '--state <dir>',
      `directory for the plan, keys, and progress (default: ${DEFAULT_STATE})`,
      notEmpty,
    )
    .option('--plan <file>', 'file with the plan (default: cluster.yaml in the state directory)')
    .option(
      '--book <dir>',
      'another book, with its state in DIR/.kfs (default: a runbook in this directory, or this book)',
    )
    .option('--json', 'print JSON, for other programs')
    .version(json ? JSON.stringify({ version }) : `kfs ${version}`, '-V, --version', 'print the version')
    .showHelpAfterError('(kfs --help lists the commands)')
    .addHelpText('after', EPILOGUE)
    .enablePositionalOptions(false);
  for (const { name, summary, group } of COMMANDS) {
    if (wanted.includes(name)) (await import(`./commands/${name}.ts`)).register(cli);
    else cli.command(name).action(() => Promise.reject(new Error(`the command ${name} wasn't loaded`)));
    const command = cli.commands.at(-1)!.summary(summary).helpGroup(group);
    if (!command.description()) command.description(summary);
  }
  // These come last, because a command inherits the settings that its parent has when it's created.
  cli.commandsGroup('More:').helpCommand('help [command]', "show a command's arguments and options");
  cli.configureHelp({ subcommandTerm: command => command.name(), formatHelp: withCommandsFirst });
  for (const command of cli.commands.filter(command => !WITHOUT_STATE.includes(command.name())))
    command
      .hook('preAction', async (_, action) =>
        (await import('./open-state.ts')).beforeCommand(command, action),
      )
      .hook('postAction', async (_, action) => (await import('./open-state.ts')).openFor(action));
  exitWithCodes(cli);
  return cli;
}

function withCommandsFirst(cli: Command, help: Help): string {
  const sections = Help.prototype.formatHelp.call(help, cli, help).trimEnd().split('\n\n');
  const options = sections.splice(2, 1);
  return `${[...sections, ...options].join('\n\n')}\n`;
}

/** Makes commander throw instead of exiting with 1 for usage errors, in every subcommand. */
function exitWithCodes(command: Command): void {
  command.exitOverride();
  const list = command.options.find(({ variadic }) => variadic);
  const [first] = command.registeredArguments.filter(({ required }) => required);
  if (list && first)
    command.showHelpAfterError(
      `(${list.long} takes all words after it, so write <${first.name()}> before it)`,
    );
  for (const child of command.commands) exitWithCodes(child);
}
