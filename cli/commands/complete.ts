/** `kfs complete bash|zsh|fish|powershell`: prints the completion script; the script asks `kfs complete --` for words. */
import { join } from 'node:path';
import tab from '@bomb.sh/tab/commander';
import type { Command } from 'commander';
import { KfsError } from '../../base/errors.ts';
import { shellWord } from '../../base/shell-word.ts';
import { loadPlanIfAny } from '../../cluster/plan/load.ts';
import { BOOK_FOLDER } from '../../runner/state.ts';
import { globals } from '../context.ts';
import { completionScript } from './complete/script.ts';

const SHELLS = ['bash', 'zsh', 'fish', 'powershell'];
/** Commands that take names of the book, or machines, by the argument that takes them. */
const NAMES = { run: 'what', stop: 'what', check: 'what', status: 'what', accept: 'what' };
const CHAPTERS = { export: 'chapter', 'lab back': 'chapter' };
const MACHINES = {
  ...{ 'plan remove': 'machine', 'install arm': 'machine', 'install disarm': 'machine' },
  explain: 'machine',
  ...{ 'lab power': 'name', 'lab cable': 'name', 'lab stick': 'name' },
  ...{ 'lab console': 'name', 'lab ssh': 'name', 'lab wipe': 'name' },
};
const MACHINES_AND_HERE = { 'plan env': 'machine' };

type Offer = { value: string; description: string };

export function register(cli: Command): void {
  const completion = tab(cli);
  const command = cli.commands.find(each => each.name() === 'complete');
  command?.description('print the completion script for your shell');
  command?.action(async (shell: string | undefined, _options: unknown, asked: Command) => {
    // What the script asks for stands behind two dashes.
    if (process.argv.includes('--')) {
      cli.parseOptions(asked.args); // what is typed may name another book or state directory
      await offerNames(completion, asked);
      completion.parse(asked.args);
    } else if (shell !== undefined && SHELLS.includes(shell)) {
      // The script calls the program by its path, because `./kfs` isn't on PATH. The path must outlive this version.
      const script = completionScript(completion, shellWord(join(BOOK_FOLDER, 'kfs')), shell);
      process.stdout.write(`${globals(asked).json ? JSON.stringify({ shell, script }) : script}\n`);
    } else {
      throw new KfsError(
        'usage',
        shell === undefined ? 'the command needs the name of a shell' : `there is no completion for ${shell}`,
        {
          next: `name one of these: ${SHELLS.join(', ')}`,
        },
      );
    }
  });
}

/** Everything is read before the library asks, because it waits for no answer. */
async function offerNames(completion: ReturnType<typeof tab>, asked: Command): Promise<void> {
  const { book, paths } = globals(asked);
  const { compileBook } = await import('../../runner/book/compile.ts');
  const manifest = await compileBook(book).catch(() => null);
  if (!manifest) return;
  const chapters = manifest.chapters.map(({ slug, title }) => ({ value: slug, description: title }));
  const names: Offer[] = [
    ...manifest.parts.map(({ slug, title }) => ({ value: slug, description: title })),
    ...chapters,
    ...manifest.steps.map(({ id, heading }) => ({ value: id, description: heading.text })),
  ];
  const give = (offers: Offer[]) => (complete: (value: string, description: string) => void) => {
    for (const { value, description } of offers) complete(value, description);
  };
  const planned = machinesIn(paths.plan);
  const machines = give([...planned, HERE]);
  for (const [commands, offer] of [
    [NAMES, give(names)],
    [CHAPTERS, give(chapters)],
    [MACHINES, give(planned)],
    [MACHINES_AND_HERE, machines],
  ] as const)
    for (const [name, argument] of Object.entries(commands)) {
      const command = completion.commands.get(name);
      command?.argument(argument, offer, command.arguments.get(argument)?.variadic);
    }
  for (const [name, option, offer] of [
    ['run', 'from', give(names)],
    ['run', 'to', give(names)],
    ['run', 'on', machines],
    ['run', 'destroy', machines],
    ['stop', 'on', machines],
    ['accept', 'on', machines],
  ] as const) {
    const command = completion.commands.get(name);
    command?.option(option, command.options.get(option)?.description ?? '', offer);
  }
}

function machinesIn(file: string): Offer[] {
  try {
    const machines = loadPlanIfAny(file)?.machines ?? [];
    return machines.map(({ name, roles }) => ({ value: name, description: roles.join(' ') }));
  } catch {
    return [];
  }
}
const HERE: Offer = { value: 'workstation', description: 'this computer' };
