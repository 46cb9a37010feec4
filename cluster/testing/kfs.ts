import assert from 'node:assert/strict';
import { once } from 'node:events';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { TestContext } from 'node:test';
import type { Result, SyncResult } from 'execa';
import { execa, execaSync } from 'execa';
import { replaceFile } from '../../base/replace-file.ts';
import { bookFolder } from '../../runner/book/testing/books.ts';
import { addressOf } from '../../runner/server/testing/visitor.ts';
import { CHECKOUT, statePaths } from '../../runner/state.ts';

export const KFS = join(CHECKOUT, 'kfs');

interface Options {
  book?: string;
  cwd?: string;
  env?: Record<string, string>;
  input?: string;
}

/** With this state directory. A call waits for the end, `start` doesn't, and `ok` returns the output of a success. */
export function kfsIn(state: string, { book, ...more }: Options = {}) {
  const argv = (...words: string[]) => ['--state', state, ...(book ? ['--book', book] : []), ...words];
  const options = { reject: false, all: true, stripFinalNewline: false, input: '', ...more } as const;
  const kfs = (...words: string[]) => execaSync(KFS, argv(...words), options);
  const start = (...words: string[]) => execa(KFS, argv(...words), options);
  const ok = (...words: string[]) => {
    const { exitCode, stdout, all } = kfs(...words);
    assert.equal(exitCode, 0, all);
    return stdout;
  };
  return Object.assign(kfs, { argv, start, ok });
}

export function assertFails({ exitCode, stderr }: Result | SyncResult, code: number, message: RegExp): void {
  assert.match(String(stderr), message);
  assert.equal(exitCode, code, String(stderr));
}

/** A book whose only chapter, `part/one`, has this text, and a state directory for it. */
export function ownBook(t: TestContext, text: string, files: Record<string, string> = {}) {
  const book = bookFolder(t, files);
  const paths = statePaths(join(book, 'state'));
  const edit = (now: string) =>
    replaceFile(
      join(book, 'content/docs/part/one.mdx'),
      `---\ntitle: One\ndescription: A test.\n---\n\n${now}`,
    );
  edit(text);
  return { book, paths, edit, kfs: kfsIn(paths.root, { book }) };
}

/** `kfs start`, when it has printed its address. `end` resolves with its exit code. */
export async function served(t: TestContext, kfs: ReturnType<typeof kfsIn>, ...more: string[]) {
  const child = kfs.start('start', '--json', '--no-open', ...more);
  t.after(() => child.kill('SIGKILL'));
  const ended = child.then(({ stderr }) => [JSON.stringify({ stderr })]);
  const [line] = await Promise.race([once(createInterface(child.stdout), 'line'), ended]);
  const said: { url: string; running?: boolean } = JSON.parse(line);
  assert.ok(said.url, line);
  const end = async (signal: NodeJS.Signals | 0 = 'SIGINT') => {
    if (signal) child.kill(signal);
    return (await child).exitCode;
  };
  return { ...said, ...addressOf(said.url), end };
}
