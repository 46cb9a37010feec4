/** Builds the programs of a Go component in the builder, the same bytes everywhere. */
import { mkdir, rm } from 'node:fs/promises';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import type { RunOptions } from './builder/builder.ts';
import { cacheFolder } from './builder/cache.ts';
import { type GoRecipe, programsOf } from './component.ts';
import { type CompileMeter, compileMeter } from './go-meter.ts';
import { ARCH, GO } from './inputs.ts';
import type { Work } from './work.ts';

/** The programs import the module, so Go has fetched it and compared it with go.sum. */
const COPY = `
set -e
source=$(go list -m -f {{.Dir}} "$1")/$2
test -d "$source" || exec cp "$source" "/out/$3"
tar --create --file="/out/$3" --directory="$source" --format=gnu --sort=name --mtime=@0 \\
  --owner=0 --group=0 --numeric-owner --mode=u=rwX,go=rX .`;

export async function buildGo(work: Work, recipe: GoRecipe): Promise<void> {
  const { component, builder, draft, signal, log } = work;
  const goCache = work.goCache ?? cacheFolder('go-build');
  const modules = cacheFolder('go-mod');
  const temporary = join(draft, 'tmp');
  for (const folder of [goCache, modules, temporary]) await mkdir(folder, { recursive: true });
  const inside: RunOptions = {
    binds: [{ from: component.folder, to: '/src' }, { from: draft, to: '/out' }, goCache, modules],
    cwd: '/src',
    env: {
      ...environment(recipe, goCache, modules),
      ...collectorSettings(process.availableMemory(), availableParallelism()),
    },
  };
  const meter = compileMeter(component.name, work.report);
  await prepare(work, recipe, inside, meter);
  for (const name of programsOf(component)) {
    const onLine = (line: string) => {
      log(line);
      meter.line(line);
    };
    const what = `building ${name} of ${component.name} ${component.version}`;
    await builder.run(goBuildArgv(recipe, name), { ...inside, signal, onLine, what });
    meter.linked(name);
  }
  for (const [name, { module, path }] of Object.entries(recipe.files ?? {})) {
    const what = `taking ${name} from ${module}`;
    await builder.run(['sh', '-c', COPY, 'copy', module, path, name], {
      ...inside,
      signal,
      onLine: log,
      what,
    });
  }
  await rm(temporary, { recursive: true, force: true });
}

/** Fetches the modules, and finds out how much there is to compile: what Go's cache has is not compiled again. */
async function prepare(work: Work, recipe: GoRecipe, inside: RunOptions, meter: CompileMeter): Promise<void> {
  const { component, builder, signal, log } = work;
  const paths = [...Object.values(recipe.programs), ...Object.values(recipe.tests ?? {})];
  const tests = recipe.tests ? ['-test'] : [];
  const onLine = (line: string) => {
    log(line);
    meter.line(line);
  };
  const template = '{{if .Stale}}stale {{.ImportPath}}{{end}}';
  const argv = ['go', 'list', ...FLAGS, '-deps', ...tests, '-f', template, ...paths];
  await builder.run(argv, { ...inside, signal, onLine, what: `fetching the modules of ${component.name}` });
  meter.begin(paths.length);
}

/**
 * The compiler spends about a third of its time on garbage. Go runs one compiler for each processor, so they put that
 * work off only if all of them together then take at most half of the free memory. The programs' bytes stay the same.
 */
export function collectorSettings(freeBytes: number, processors: number): Record<string, string> {
  const limit = 3 * 2 ** 30;
  return processors * limit <= freeBytes / 2 ? { GOGC: 'off', GOMEMLIMIT: String(limit) } : {};
}

//#region command
/** `-trimpath` keeps paths of the builder out of the program, `-buildvcs=false` the state of any checkout. */
const FLAGS = ['-trimpath', '-buildvcs=false', '-mod=readonly'];

/**
 * Pure: one program, or the tests of a package as one. `-v` names each package as it is compiled; `-s -w` leaves the symbol tables out; the empty
 * build id takes out what depends on intermediate files.
 */
export function goBuildArgv(recipe: GoRecipe, name: string): string[] {
  const stamps = Object.entries(recipe.stamps).map(([variable, value]) => `-X ${variable}=${value}`);
  const linker = ['-s', '-w', '-buildid=', ...stamps].join(' ');
  const result = ['-ldflags', linker, '-o', `/out/${name}`];
  const program = recipe.programs[name];
  if (program) return ['go', 'build', '-v', ...FLAGS, ...result, program];
  return ['go', 'test', '-c', '-vet=off', '-v', ...FLAGS, ...result, recipe.tests?.[name] ?? ''];
}
//#endregion

//#region environment
/** No C, one architecture level, the pinned Go whatever the builder has; a module cache that can be removed. */
const environment = (recipe: GoRecipe, goCache: string, modules: string): Record<string, string> => ({
  GOTOOLCHAIN: recipe.toolchain ?? GO,
  GOFLAGS: '-modcacherw',
  CGO_ENABLED: '0',
  GOOS: 'linux',
  GOARCH: ARCH,
  GOAMD64: 'v1',
  GOCACHE: goCache,
  GOMODCACHE: modules,
  GOTMPDIR: '/out/tmp',
  GOENV: 'off',
});
//#endregion
