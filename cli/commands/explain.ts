/** `kfs explain`: what the page Machine shows, for one thing or for everything that has no reason. */
import type { Command } from 'commander';
import { KfsError } from '../../base/errors.ts';
import { namesNear } from '../../base/near.ts';
import { explainMachine } from '../../cluster/observe/explain/explain.ts';
import { printable } from '../../cluster/observe/explain/model/details.ts';
import { itemsNamed, PORT } from '../../cluster/observe/explain/model/find.ts';
import {
  type ExplainedMachine,
  findingsOf,
  type Item,
  isAccountedFor,
} from '../../cluster/observe/explain/model/model.ts';
import { recordingOf } from '../../cluster/observe/explain/recording.ts';
import { loadPlan } from '../../cluster/plan/load.ts';
import { compileBook } from '../../runner/book/compile.ts';
import { globals } from '../context.ts';
import { EXIT } from '../exit.ts';
import { directoryText, findingsText, itemJson, itemText } from '../terminal/explain.ts';
import { interruptSignal } from '../terminal/interruptible.ts';
import { reportFile } from '../terminal/report-file.ts';
import { Screen } from '../terminal/screen.ts';

const HELP = `
With only a machine, lists what the book can't account for: files that are
foreign, changed, or missing in /etc, /usr/local, and /opt, and unknown ports
and units. It changes nothing, and shows only contents that are known to be
public.

The exit code is 0 if the book accounts for everything that you asked about,
and 1 otherwise.

  kfs explain n1                    list what has no reason
  kfs explain n1 /etc/hosts         explain a file, or list a directory
  kfs explain n1 :2379              explain a port
  kfs explain n1 kubelet.service    explain a unit
  kfs explain n1 coredns            explain a process, by its name or id`;

export function register(cli: Command): void {
  cli
    .command('explain')
    .argument('<machine>', 'a machine of the plan')
    .argument('[what]', 'a path, :PORT, a unit, or a process (default: everything that has no reason)')
    .option('--record <file>', 'also write a recording for the page Machine')
    .addHelpText('after', HELP)
    .action(
      async (machine: string, what: string | undefined, flags: { record?: string }, command: Command) => {
        const { book, paths, json } = globals(command);
        const save = flags.record === undefined ? undefined : reportFile(flags.record);
        const question = { machine, asked: what, paths, plan: loadPlan(paths.plan) };
        const screen = new Screen(process.stderr);
        screen.status(`Looking at ${printable(machine)}…`);
        const { explained, asked } = await compileBook(book)
          .then(manifest => explainMachine({ ...question, manifest }, interruptSignal()))
          .finally(() => screen.status(''));
        save?.(recordingOf(explained));
        const { items, text } = select(explained, asked);
        process.stdout.write(json ? asJson(explained, items) : text());
        process.exitCode = items.every(isAccountedFor) ? EXIT.ok : EXIT.failed;
      },
    );
}

function select(
  explained: ExplainedMachine,
  asked: string | undefined,
): { items: Item[]; text: () => string } {
  if (asked === undefined) return { items: findingsOf(explained), text: () => findingsText(explained) };
  const named = asked === '' ? [] : itemsNamed(explained, asked);
  if (named.length > 0)
    return { items: named, text: () => named.map(item => itemText(item, explained)).join('\n') };
  const prefix = asked.replace(/\/?$/, '/');
  const below = asked.startsWith('/') ? explained.items.filter(({ name }) => name.startsWith(prefix)) : [];
  if (below.length > 0) return { items: below, text: () => directoryText(prefix, below, explained) };
  throw notFound(explained, asked);
}

function notFound({ machine, items }: ExplainedMachine, asked: string): KfsError {
  const isPort = asked.includes(':') && PORT.test(asked);
  const what = asked.startsWith('/')
    ? 'file'
    : isPort
      ? 'listener on'
      : 'unit, process, or listed file named';
  const names = items
    .filter(({ kind }) => kind !== 'port')
    .map(({ name }) => name.replace(/\[\d+\]$|\.service$/, ''));
  const near = isPort ? [] : namesNear(asked, names).slice(0, 3).map(printable);
  const otherwise = isPort
    ? 'the port of a Service or a pod isn’t a listener on the machine: see `kubectl get services --all-namespaces`'
    : 'name a whole path, a port such as :22, a unit, or a process';
  return new KfsError('check-failed', `${machine} has no ${what} ${printable(asked)}`, {
    next: near.length > 0 ? `did you mean ${near.join(', or ')}?` : otherwise,
  });
}

/** JSON leaves some characters as they are that a terminal obeys. */
function asJson(explained: ExplainedMachine, items: Item[]): string {
  const { machine, at } = explained;
  const text = JSON.stringify({ machine, at, items: items.map(item => itemJson(item, explained)) }, null, 2);
  const escaped = (character: string) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
  return `${text.replace(/[\u007f-\u009f\u200b-\u200f\u2028-\u202e\u2066-\u2069]/g, escaped)}\n`;
}
