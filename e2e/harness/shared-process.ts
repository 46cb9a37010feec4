/** Loading the sources takes longer than most test files do, so the files of a directory share one process. */
import { writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { test } from 'node:test';
import { pathToFileURL } from 'node:url';

/** These are too large for one process, so each directory in them has its own. */
const DIVIDED = /^(cluster|runner)\/[^/]+\//;

/** These change a module that other files use, or need to be the first to load one. */
const ALONE = ['cluster/features/all.test.ts'];

const groupOf = (file: string): string =>
  ALONE.includes(file) ? file : (DIVIDED.exec(file) ?? /^[^/]*/.exec(file)!)[0];

/** Writes a program for each process into `folder`, for `node --test`. That starts them by name, so the largest come first. */
export function writePrograms(files: string[], folder: string): string[] {
  const groups = [...Map.groupBy(files, groupOf)].sort(([, one], [, other]) => other.length - one.length);
  return groups.map(([name, group], index) => {
    const program = join(folder, `${String(index).padStart(2, '0')}-${name.replaceAll('/', '-')}.mjs`);
    const [from, list] = [import.meta.url, group].map(value => JSON.stringify(value));
    writeFileSync(program, `import { runFiles } from ${from};\nawait runFiles(${list});\n`);
    return program;
  });
}

/** Each file is a test, so its hooks apply only to its own tests. The next file gets the environment as it was. */
export async function runFiles(files: string[]): Promise<void> {
  const environment = { ...process.env };
  for (const file of files) {
    // The time limit is for each of its tests. Node would replace `Infinity` with it.
    await test(file, { timeout: 2 ** 31 - 1 }, async t => {
      // Without a hook, the first test would begin before the rest of its file has been evaluated.
      t.beforeEach(async () => {});
      await import(pathToFileURL(resolve(file)).href);
    });
    for (const name of Object.keys(process.env)) if (!(name in environment)) delete process.env[name];
    Object.assign(process.env, environment);
  }
}
