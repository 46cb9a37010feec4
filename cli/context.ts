/** What every command shares: where the book, the plan and the state are, and how to print. */
import { existsSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { styleText } from 'node:util';
import type { Command } from 'commander';
import { fromHome } from '../base/home.ts';
import { BOOK_FOLDER, CHECKOUT, DEFAULT_STATE, statePaths, type Workspace } from '../runner/state.ts';

export interface Globals extends Workspace {
  json: boolean;
  /** The book names its own hosts. Any other book is for a cluster, and uses its plan. */
  isRunbook?: boolean;
}

/** The global options of a command, completed with their defaults. An empty variable is as good as none. */
export function globals(command: Command): Globals {
  const options = command.optsWithGlobals<{ state?: string; plan?: string; book?: string; json?: boolean }>();
  const book = resolve(options.book ?? (hostsFileOf('.') ? '.' : CHECKOUT));
  const isOurs = [CHECKOUT, BOOK_FOLDER].includes(book);
  const usual = isOurs ? DEFAULT_STATE : join(book, '.kfs');
  const paths = statePaths(options.state ?? fromHome(process.env.KFS_STATE || usual));
  const hosts = isOurs ? undefined : hostsFileOf(book);
  const plan = options.plan ?? hosts;
  if (plan) paths.plan = resolve(plan);
  return { book, paths, json: options.json ?? false, isRunbook: hosts !== undefined };
}

/** A mistake elsewhere in the file must not turn a runbook into a book for the cluster, so it isn't parsed. */
function hostsFileOf(book: string): string | undefined {
  const file = [join(book, 'content', 'book.yaml'), join(book, 'book.yaml')].find(path => existsSync(path));
  return file && /^\uFEFF?["']?hosts["']? *:/m.test(readFileSync(file, 'utf8')) ? file : undefined;
}

/** `content/docs` of a book folder, or the folder itself for a bare folder of chapters. */
export function docsFolder(book: string): string {
  const inside = join(book, 'content', 'docs');
  return existsSync(inside) ? inside : book;
}

/** Prints lines for a person, and nothing with `--json`. */
export const teller =
  ({ json }: Pick<Globals, 'json'>) =>
  (line: string): void =>
    void (json || process.stdout.write(`${line}\n`));

type Style = Parameters<typeof styleText>[0];

/** Colour on a terminal only; NO_COLOR and FORCE_COLOR are respected by `styleText`. */
export const paint = (style: Style, text: string, stream: NodeJS.WriteStream = process.stdout): string =>
  styleText(style, text, { stream });
