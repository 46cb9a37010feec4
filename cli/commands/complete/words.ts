/** The words that Tab offers. They're cached, because loading the commands, the book, or the plan takes too long for a key. */
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { deserialize, serialize } from 'node:v8';
import type { Command } from 'commander';
import { CHECKOUT } from '../../../runner/state.ts';
import { docsFolder } from '../../context.ts';
import { createCli } from '../../create-cli.ts';

export interface Offer {
  value: string;
  description: string;
}

interface Node {
  path: string;
  summary: string;
  parameters: { name: string; variadic: boolean; choices?: string[] }[];
  options: { long: string; short?: string; description: string; hasValue: boolean; choices?: string[] }[];
}

export const commandTree = (): Promise<Node[]> =>
  cached('commands', filesBelow(join(CHECKOUT, 'cli')), async () => nodesOf(await createCli(), ''));

function nodesOf(command: Command, path: string): Node[] {
  const help = command.createHelp();
  const parameters = command.registeredArguments.map(each => ({
    name: each.name(),
    variadic: each.variadic,
    choices: each.argChoices,
  }));
  const options = help.visibleOptions(command).map(each => ({
    long: each.long!,
    short: each.short?.slice(1),
    description: each.description,
    hasValue: each.required || each.optional,
    choices: each.argChoices,
  }));
  return [
    { path, summary: help.subcommandDescription(command), parameters, options },
    ...help.visibleCommands(command).flatMap(each => nodesOf(each, `${path} ${each.name()}`.trim())),
  ];
}

/** A book or a plan with a mistake offers nothing. */
export const namesIn = (book: string): Promise<{ chapters: Offer[]; names: Offer[] }> =>
  cached('book', [join(book, 'content/book.yaml'), ...filesBelow(docsFolder(book))], async () => {
    const { compileBook } = await import('../../../runner/book/compile.ts');
    const manifest = await compileBook(book);
    const titled = ({ slug, title }: { slug: string; title: string }) => ({
      value: slug,
      description: title,
    });
    const chapters = manifest.chapters.map(titled);
    const steps = manifest.steps.map(({ id, heading }) => ({ value: id, description: heading.text }));
    return { chapters, names: [...manifest.parts.map(titled), ...chapters, ...steps] };
  }).catch(() => ({ chapters: [], names: [] }));

export const machinesIn = (plan: string): Promise<Offer[]> =>
  cached('plan', [plan], async () => {
    const { loadPlanIfAny } = await import('../../../cluster/plan/load.ts');
    const machines = loadPlanIfAny(plan)?.machines ?? [];
    return machines.map(({ name, roles }) => ({ value: name, description: roles.join(' ') }));
  }).catch(() => []);

const filesBelow = (folder: string): string[] =>
  existsSync(folder)
    ? readdirSync(folder, { recursive: true, withFileTypes: true })
        .filter(entry => !entry.isDirectory())
        .map(({ parentPath, name }) => `${parentPath}/${name}`)
    : [];

/** A cache that can't be read or written only costs time. */
async function cached<Value>(name: string, sources: string[], compute: () => Promise<Value>): Promise<Value> {
  const file = join(CHECKOUT, 'node_modules', '.cache', `kfs-complete-${name}`);
  const key = sources
    .map(source => `${source} ${statSync(source, { throwIfNoEntry: false })?.ctimeMs}`)
    .join();
  try {
    const last = deserialize(readFileSync(file));
    if (last.key === key) return last.value;
  } catch {}
  const value = await compute();
  const { replaceFile } = await import('../../../base/replace-file.ts');
  try {
    replaceFile(file, serialize({ key, value }));
  } catch {}
  return value;
}
