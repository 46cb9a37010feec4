import assert from 'node:assert/strict';
import { existsSync, globSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { test } from 'node:test';

const ROOT = resolve(import.meta.dirname, '..');

/** What each directory may import, besides `base`. Types count like values. */
const MAY_IMPORT: Record<string, string[]> = {
  base: [],
  software: [],
  lab: ['software'],
  runner: [],
  cluster: ['runner', 'lab', 'software'],
};

/** Inside the runner, a directory imports only those before it. */
const STAGES = ['machine', 'book', 'journal', 'run', 'control', 'protocol', 'server', 'publish'];

const layerOf = (file: string): string => file.split('/')[0]!;

const sources = (): string[] =>
  globSync(['{base,cli,cluster,runner,components,lab,software,e2e,pages}/**/*.{ts,tsx,astro}'], {
    cwd: ROOT,
  }).filter(file => !file.endsWith('.d.ts'));

/** Relative imports of a file, as paths from the root. */
function importsOf(file: string): string[] {
  const text = readFileSync(join(ROOT, file), 'utf8');
  const found = text.matchAll(/(?:\bfrom|\bimport|import\()\s*['"](\.{1,2}\/[^'"?]+)[^'"]*['"]/g);
  return [...found].map(match => relative(ROOT, resolve(ROOT, dirname(file), match[1]!)));
}

const isTest = (file: string): boolean => /\.(test|spec|bench)\.ts$|\/testing\/|^e2e\//.test(file);

const wrongImports = (files: string[], isWrong: (file: string, target: string) => boolean): string[] =>
  files.flatMap(file =>
    importsOf(file)
      .filter(target => isWrong(file, target))
      .map(target => `${file} imports ${target}`),
  );

test('dependencies point one way', () => {
  // A test may use what it needs to set up a real situation, but the runner's tests prove that it stands alone.
  const files = sources().filter(
    file => layerOf(file) === 'runner' || (layerOf(file) in MAY_IMPORT && !isTest(file)),
  );
  // The pages of a test's book import components.
  const isOfPage = (file: string, target: string) => isTest(file) && target.endsWith('.astro');
  const mayImport = (layer: string) => [layer, 'base', ...MAY_IMPORT[layer]!];
  const isWrong = (file: string, target: string) =>
    target.includes('/') && !isOfPage(file, target) && !mayImport(layerOf(file)).includes(layerOf(target));
  assert.deepEqual(wrongImports(files, isWrong), []);
});

test("the runner's stages import only earlier ones", () => {
  const stageOf = (file: string) => STAGES.findIndex(stage => file.startsWith(`runner/${stage}/`));
  const files = sources().filter(file => stageOf(file) >= 0 && !isTest(file));
  assert.deepEqual(
    wrongImports(files, (file, target) => stageOf(target) > stageOf(file)),
    [],
  );
});

const outsideCli = (): string[] => sources().filter(file => layerOf(file) !== 'cli');
const containing = (files: string[], pattern: RegExp): string[] =>
  files.filter(file => pattern.test(readFileSync(join(ROOT, file), 'utf8')));

test('only the command line imports commander', () => {
  assert.deepEqual(containing(outsideCli(), /['"]commander['"][;)]/), []);
});

test('nothing imports the command line', () => {
  const importers = outsideCli().filter(file => importsOf(file).some(one => layerOf(one) === 'cli'));
  assert.deepEqual(importers, []);
});

test('the program starts without e2e/, which only `kfs test` and `kfs bench` load when they are called', () => {
  const importers = sources().filter(
    file => !isTest(file) && importsOf(file).some(one => layerOf(one) === 'e2e'),
  );
  assert.deepEqual(importers.sort(), ['cli/commands/bench.ts', 'cli/commands/test.ts']);
  assert.deepEqual(containing(importers, /(\bfrom |^import |^\S.*import\()'[./]+e2e\//m), []);
});

test('what operates or observes a cluster prints nothing', () => {
  const files = sources().filter(file => /^cluster\/(operate|observe)\//.test(file) && !isTest(file));
  assert.deepEqual(containing(files, /\bconsole\.\w+\(|process\.std(out|err)/), []);
});

const productExcept = (...allowed: string[]): string[] =>
  sources().filter(file => !isTest(file) && !allowed.includes(file));

test("programs are started with execa, except by the supervisor's transport", () => {
  const transport = ['channel', 'connection', 'local'].map(name => `runner/machine/${name}.ts`);
  assert.deepEqual(containing(productExcept(...transport), /['"](node:)?child_process['"]/), []);
});

test('files are replaced with base/replace-file.ts', () => {
  const files = productExcept(
    'base/replace-file.ts',
    'lab/checkpoints/blocks.ts', // flushes thousands of blocks together, after the machines have resumed
    'lab/keeper/keeper.ts', // renames a socket
    'cluster/operate/backup/restore-file.ts', // renames a file that another program has written
    'cluster/operate/handover/cluster-copy.ts', // gives the plan another name
    'cluster/install/boot-files.ts', // copies a set of files, and renames them when all are complete
    'cluster/pki/files.ts', // links a new key instead of replacing one, and finds the drafts of a killed process
    'runner/machine/local.ts', // renames a directory
    'software/download.ts', // appends to a part, and renames it when its digest is right
    'software/os-image/stick.ts', // renames an image that another program has written
  );
  assert.deepEqual(containing(files, /from 'write-file-atomic'/), []);
  assert.deepEqual(containing(containing(files, /\bwrite(File|FileSync|Sync)\(/), /\brename(Sync)?\(/), []);
});

test('JSON files are read with base/json-file.ts and a schema', () => {
  const files = productExcept(
    'base/json-file.ts',
    'components/site/remembered.ts', // reads its own cache, by the digest of the inputs
    'lab/launch.ts', // parses a line of the keeper's output
    'cluster/operate/handover/verify.ts', // checks only the syntax, and uses no value
    'software/faults.ts', // parses the output of Go's tools
  );
  // A file with one value on each line passes the lines to its schema itself.
  const unchecked = /(?<!\.(safeP|p)arse\()JSON\.parse\(/;
  assert.deepEqual(containing(containing(files, /\breadFile(Sync)?\(/), unchecked), []);
});

test('no file imports itself by way of others', () => {
  const files = new Set(sources());
  const clear = new Set<string>();
  const circles: string[] = [];
  const follow = (file: string, way: string[]): void => {
    if (way.includes(file)) circles.push([...way.slice(way.indexOf(file)), file].join(' → '));
    else if (files.has(file) && !clear.has(file)) {
      for (const target of importsOf(file)) follow(target, [...way, file]);
      clear.add(file);
    }
  };
  for (const file of files) follow(file, []);
  assert.deepEqual(circles, []);
});

test('the tests above see an import where there is one', () => {
  assert.ok(importsOf('cli/commands/run.ts').includes('cli/exit.ts'));
});

test('a comment names only files that exist', () => {
  const wrong: string[] = [];
  for (const file of [...sources(), ...globSync('styles/**/*.css', { cwd: ROOT })]) {
    const comments = readFileSync(join(ROOT, file), 'utf8').match(/(?:^\s*\/?\*|\/\/ ).*/gm) ?? [];
    const named = comments
      .join('\n')
      .matchAll(
        /(?<![\w./-])(?:base|cli|cluster|runner|components|lab|software|e2e|pages|styles)\/[\w./-]+\.(?:tsx?|astro|css|sh)\b/g,
      );
    for (const [path] of named) if (!existsSync(join(ROOT, path))) wrong.push(`${file} names ${path}`);
  }
  assert.deepEqual(wrong, []);
});

for (const folder of ['runner', 'cluster', 'e2e']) {
  test(`the map in ${folder}/README.md names every folder, and only what exists`, () => {
    const map = readFileSync(join(ROOT, folder, 'README.md'), 'utf8');
    const named = [
      ...map.matchAll(/`((?:base|cli|cluster|runner|components|lab|software|e2e|content)\/[\w./-]*)`/g),
    ].map(match => match[1]!);
    for (const path of named)
      assert.ok(existsSync(join(ROOT, path)), `${path} is on the map but does not exist`);
    for (const entry of readdirSync(join(ROOT, folder), { withFileTypes: true })) {
      if (entry.isDirectory())
        assert.ok(named.includes(`${folder}/${entry.name}/`), `${folder}/${entry.name}/ is not on the map`);
    }
  });
}
