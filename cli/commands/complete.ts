/** `kfs complete bash|zsh|fish|powershell`: prints the completion script; the script asks `kfs complete --` for words. */
import { join } from 'node:path';
import { type Complete, RootCommand } from '@bomb.sh/tab';
import type { Command } from 'commander';
import { notAmong } from '../../base/errors.ts';
import { shellWord } from '../../base/shell-word.ts';
import { BOOK_FOLDER } from '../../runner/state.ts';
import { type Globals, globals } from '../context.ts';
import { printResult } from '../terminal/result.ts';
import { completionScript } from './complete/script.ts';
import { commandTree, machinesIn, namesIn, type Offer } from './complete/words.ts';

const SHELLS = ['bash', 'zsh', 'fish', 'powershell'];

export function register(cli: Command): void {
  cli
    .command('complete')
    .argument('[shell]', SHELLS.join(', '))
    .allowExcessArguments()
    .action(async (shell: string | undefined, _options: unknown, asked: Command) => {
      // The script puts the words that are typed after two dashes.
      if (process.argv.includes('--')) {
        cli.parseOptions(asked.args); // They may name another book or state directory.
        return (await completionFor(globals(asked))).parse(asked.args);
      }
      if (shell === undefined) throw notAmong('the command needs the name of a shell', SHELLS);
      if (!SHELLS.includes(shell)) throw notAmong(`there is no completion for ${shell}`, SHELLS);
      // The script calls the program by its path, because `./kfs` isn't on PATH. The path must outlive this version.
      const script = completionScript(shellWord(join(BOOK_FOLDER, 'kfs')), shell);
      printResult(globals(asked), { shell, script }, script);
    });
}

/** Everything is read before the library asks, because it waits for no answer. */
async function completionFor({ book, paths }: Globals): Promise<RootCommand> {
  const { chapters, names } = await namesIn(book);
  const machines = await machinesIn(paths.plan);
  const subjects = [...machines, { value: 'workstation', description: 'this computer' }];
  const each = (places: string, offers: Offer[]) => places.split(', ').map(place => [place, offers] as const);
  // By the command, and its argument or option.
  const offered = new Map([
    ...each('run what, stop what, check what, status what, accept what, run --from, run --to', names),
    ...each('export chapter, lab back chapter', chapters),
    ...each('plan remove machine, install arm machine, install disarm machine, explain machine', machines),
    ...each('lab power name, lab cable name, lab stick name', machines),
    ...each('lab console name, lab ssh name, lab wipe name', machines),
    ...each('plan env machine, run --on, run --destroy, stop --on, accept --on', subjects),
  ]);
  const root = new RootCommand();
  for (const { path, summary, parameters, options } of await commandTree()) {
    const command = path ? root.command(path, summary) : root;
    const offer =
      (name: string, choices: string[] = []) =>
      (complete: Complete) => {
        for (const choice of choices) complete(choice, '');
        for (const { value, description } of offered.get(`${path} ${name}`) ?? [])
          complete(value, description);
      };
    for (const { name, choices, variadic } of parameters)
      command.argument(name, offer(name, choices), variadic);
    for (const { long, short, description, hasValue, choices } of options)
      command.option(long.slice(2), description, hasValue ? offer(long, choices) : short, short);
  }
  return root;
}
