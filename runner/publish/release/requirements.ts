/** The suites that an edition must pass, and whether each has passed for the present steps and program. */
import { hash } from 'node:crypto';
import { existsSync, globSync, readFileSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { parse } from 'yaml';
import { z } from 'zod';
import { readJson } from '../../../base/json-file.ts';
import { parseSums } from '../../../software/sums.ts';
import type { Manifest } from '../../book/manifest.ts';
import { modulesBehind } from '../../lab/checkpoints/program.ts';
import { type Pass, readPasses } from './passes.ts';

const writtenSchema = z.strictObject({
  suite: z.string(),
  title: z.string(),
  tests: z.string(),
  untried: z.string().optional(),
  source: z.string(),
  chapters: z.array(z.string()),
  uses: z.array(z.string()).default([]),
  pins: z.array(z.string()).default([]),
  pages: z.array(z.string()).default([]),
});

export interface Requirement extends z.infer<typeof writtenSchema> {
  digest: string;
  lastPass: Pass | undefined;
  isMet: boolean;
}

const PROGRAM = ['kfs', '{base,runner,lab,software}/**'];
const OPTIONAL_PINS = 'software/optional.SHA256SUMS';
const NOT_RUN =
  /\.md$|\.(test|bench)\.ts$|_test\.go$|\/(testing|__pycache__)\/|^runner\/publish\/(pdf|release)\//;
/** Each loads only the command, suite, or benchmark that is asked for. */
const DISPATCHERS = ['main', 'commands/test', 'commands/bench'].map(name => `runner/cli/${name}.ts`);

/** A book without `content/release.yaml` has none. */
export function requirementsOf(checkout: string, manifest: Manifest): Requirement[] {
  const list = join(checkout, 'content/release.yaml');
  if (!existsSync(list)) return [];
  const written = z.array(writtenSchema).parse(parse(readFileSync(list, 'utf8')));
  const filesOf = (patterns: string[]) =>
    globSync(patterns, { cwd: checkout }).filter(
      file => !NOT_RUN.test(file) && statSync(join(checkout, file)).isFile(),
    );
  const digestsOf = (files: string[]) =>
    files.toSorted().map(file => [file, hash('sha256', readFileSync(join(checkout, file)))]);
  const special = new Set(filesOf(written.flatMap(({ uses }) => uses)));
  const program = filesOf(PROGRAM).filter(file => file !== OPTIONAL_PINS);
  const pins = filesOf([OPTIONAL_PINS]).flatMap(file =>
    Object.entries(parseSums(readFileSync(join(checkout, file), 'utf8'))),
  );
  const pinsUnder = (folders: string[]) =>
    pins.filter(([path]) => folders.some(folder => path.startsWith(`${folder}/`)));
  const specialPins = pinsUnder(written.flatMap(one => one.pins));
  const withImports = (files: string[]) => {
    const modules = files.filter(file => file.endsWith('.ts') && program.includes(file));
    const imported = modulesBehind(modules, checkout, DISPATCHERS).filter(file => special.has(file));
    return [...new Set([...files, ...imported])];
  };
  const common = [
    digestsOf(withImports(program.filter(file => !special.has(file)))),
    pins.filter(pin => !specialPins.includes(pin)),
    dependenciesOf(checkout),
  ];
  const passes = readPasses(checkout);
  return written.map(one => {
    const scripts = `${dirname(one.source)}/!(*.ts)`;
    const own = [
      ...modulesBehind(filesOf([one.source]), checkout),
      ...withImports(filesOf([scripts, ...one.uses])),
    ];
    const pagesOfOthers = written.flatMap(({ pages }) => pages).filter(page => !one.pages.includes(page));
    const steps = manifest.steps.filter(({ page }) => !pagesOfOthers.includes(page));
    const book = stepsIn({ ...manifest, steps }, one.chapters);
    const content = [common, digestsOf(own), pinsUnder(one.pins), book];
    const digest = hash('sha256', JSON.stringify(content));
    const lastPass = passes[one.suite];
    return { ...one, digest, lastPass, isMet: lastPass?.digest === digest };
  });
}

/** Without the edition's number, which is chosen after the suites have passed. */
const dependenciesOf = (checkout: string) =>
  readJson(
    join(checkout, 'package.json'),
    z.object({ dependencies: z.unknown().optional(), optionalDependencies: z.unknown().optional() }),
    'git restore package.json',
  );

/** Without headings and line numbers, which change with the prose. */
function stepsIn({ steps, hooks, procedures, health, equivalent }: Manifest, chapters: string[]): string {
  const its = steps.filter(({ chapter }) => chapters.some(name => `${chapter}/`.startsWith(`${name}/`)));
  return JSON.stringify([its, hooks, procedures, health, equivalent], (key, value) =>
    key === 'place' || key === 'heading' ? undefined : value,
  );
}
