/** Prints every command with its arguments and options as JSON. The site's build runs this file for the appendix. */
import { homedir } from 'node:os';
import { stripVTControlCharacters } from 'node:util';
import type { Argument, Command, Option } from 'commander';
import type { CommandEntry } from '../components/site/commands.ts';
import { CHECKOUT, DEFAULT_STATE } from '../runner/state.ts';
import { createCli } from './create-cli.ts';

/** A command, followed by all commands below it. */
export function entriesOf(command: Command, above: string[] = []): CommandEntry[] {
  const help = command.createHelp();
  const path = [...above, command.name()];
  const isOwn = (each: Command) => command.commands.includes(each);
  const argument = (each: Argument) => ({
    term: each.name(),
    text: anywhere(help.argumentDescription(each)),
  });
  const option = (each: Option) => ({ term: each.flags, text: anywhere(help.optionDescription(each)) });
  const entry = {
    name: path.join(' '),
    usage: `${path.join(' ')} ${command.usage()}`,
    description: anywhere(command.description()),
    parameters: [
      ...help.visibleArguments(command).map(argument),
      ...command.options.filter(({ hidden }) => !hidden).map(option),
    ],
    notes: anywhere(notesOf(command)),
  };
  return [
    entry,
    ...help
      .visibleCommands(command)
      .filter(isOwn)
      .flatMap(each => entriesOf(each, path)),
  ];
}

/** What `--help` prints below the options. */
function notesOf(command: Command): string {
  let text = '';
  command.configureOutput({
    writeOut: written => {
      text += written;
    },
  });
  command.outputHelp();
  const notes = stripVTControlCharacters(text).replace(
    stripVTControlCharacters(command.helpInformation()),
    '',
  );
  return notes.replace(/^\n+/, '').trimEnd();
}

/** Defaults name directories of the computer that builds the site, and the reader has others. */
const anywhere = (text: string): string =>
  text.replaceAll(DEFAULT_STATE, '.kfs').replaceAll(`${CHECKOUT}/`, '').replaceAll(`${homedir()}/`, '~/');

if (import.meta.main) process.stdout.write(JSON.stringify(entriesOf(await createCli())));
