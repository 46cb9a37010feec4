/** `kfs software build`, `verify`, `pin`, and `status`. */

import { existsSync } from 'node:fs';
import { stat } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import type { Command } from 'commander';
import { formatSize } from '../../../base/words.ts';
import { parsePlan, readPlanText } from '../../../cluster/plan/load.ts';
import { type Built, buildAll } from '../../../software/build-all.ts';
import { type Builder, ensureBuilder } from '../../../software/builder/builder.ts';
import type { Report } from '../../../software/builder/cache.ts';
import { choose } from '../../../software/choose.ts';
import { type Component, filesOf, loadComponents } from '../../../software/component.ts';
import { formerName, imagesWithFormer, loadFormer } from '../../../software/former.ts';
import { imagePath, isOptional } from '../../../software/image-list.ts';
import { buildFolder } from '../../../software/inputs.ts';
import { fillMirror } from '../../../software/mirror.ts';
import {
  assertPinnedImages,
  type Filled,
  inMirror,
  mirrorPath,
  OPTIONAL_FILE,
  pin,
} from '../../../software/pinned.ts';
import type { Sums } from '../../../software/sums.ts';
import { assertRight, type Verdict, verifyBuild } from '../../../software/verify.ts';
import { type Globals, globals } from '../../context.ts';
import { interruptible } from '../../terminal/interruptible.ts';
import { progressLine } from '../../terminal/progress.ts';
import { printResult } from '../../terminal/result.ts';

export function registerBuild(software: Command): void {
  software
    .command('build')
    .description("build the components that aren't built yet, and fill the mirror")
    .argument(
      '[component...]',
      'only these, such as etcd or etcd@3.7.2 (default: all that every cluster needs)',
    )
    .option('--no-mirror', "only build, and don't change the mirror")
    .action((names: string[], flags: { mirror: boolean }, command: Command) =>
      interruptible(signal => build(names, flags, globals(command), signal)),
    );
  software
    .command('verify')
    .description('compare all builds with their own digests and with the pinned ones')
    .action((_flags: unknown, command: Command) => verify(globals(command)));
  software
    .command('pin')
    .description('after an intended change: build, fill the mirror, and write software/SHA256SUMS')
    .argument('[component...]', 'only these (default: all components)')
    .action((names: string[], _flags: unknown, command: Command) =>
      interruptible(signal => pinAll(names, globals(command), signal)),
    );
  software
    .command('status')
    .description("list all components with their versions and sizes, and whether they're built")
    .action((_flags: unknown, command: Command) => status(globals(command)));
}

/** The builder, made once, when the first component asks for it. */
function lazyBuilder(report: Report, signal: AbortSignal): () => Promise<Builder> {
  let builder: Promise<Builder> | undefined;
  return () => (builder ??= ensureBuilder(report, signal));
}

async function build(
  names: string[],
  flags: { mirror: boolean },
  context: Globals,
  signal: AbortSignal,
): Promise<void> {
  const report = progressLine();
  const chosen = choose(loadComponents(), names, loadFormer());
  const former = formerInPlan(context).filter(
    one => names.length === 0 || (names.includes(one.name) && !names.includes(formerName(one))),
  );
  const builder = lazyBuilder(report, signal);
  const built = await buildAll([...chosen, ...former], { builder, report, signal });
  if (flags.mirror) await assertPinnedImages(await fill(context.paths.mirror, built, report, signal));
  const text = built.length === 1 ? '1 component is built' : `${built.length} components are built`;
  report({ phase: 'software', done: 1, total: 1, text });
  printResult(context, { built: built.map(({ component }) => component.name) });
}

/** A plan that is missing or wrong doesn't hold the build up. */
function formerInPlan({ paths }: Globals): Component[] {
  if (!existsSync(paths.plan)) return [];
  const { plan } = parsePlan(readPlanText(paths.plan), paths.plan);
  return loadFormer().filter(({ name, version }) => plan?.versions[name] === version);
}

const withFormer = (): Component[] => [...loadComponents(), ...loadFormer()];

function fill(mirror: string, built: Built[], report: Report, signal: AbortSignal): Promise<Filled> {
  const components = loadComponents();
  return fillMirror(mirror, built, { components, images: imagesWithFormer(components), report, signal });
}

async function verify({ json }: Globals): Promise<void> {
  const verdicts: Verdict[] = [];
  for (const component of withFormer()) {
    if (!existsSync(buildFolder(component))) continue;
    const verdict = await verifyBuild(component);
    verdicts.push(verdict);
    const words = [
      ...verdict.wrong,
      ...verdict.unpinned.map(file => `${file} (differs from the pinned digest)`),
    ];
    if (!json)
      process.stdout.write(`${words.length === 0 ? '✔' : '✘'} ${component.name} ${words.join(' ')}\n`);
  }
  if (json) process.stdout.write(`${JSON.stringify(verdicts, null, 2)}\n`);
  assertRight(verdicts);
}

async function pinAll(names: string[], context: Globals, signal: AbortSignal): Promise<void> {
  const report = progressLine();
  const builder = lazyBuilder(report, signal);
  const chosen = choose(loadComponents(), names, loadFormer());
  const built = await buildAll(chosen, { builder, report, signal, unpinned: true });
  const { sums, images } = await fill(context.paths.mirror, built, report, signal);
  const fromSource = built.filter(({ component }) => component.go);
  const made: Sums = Object.assign({}, ...fromSource.map(({ component, sums }) => inMirror(component, sums)));
  const reproducible = new Set(
    imagesWithFormer(loadComponents())
      .filter(image => image.reproducible)
      .map(imagePath),
  );
  for (const { index } of images) if (reproducible.has(dirname(index))) made[index] = sums[index] ?? '';
  await pinAsNeeded(made, withFormer());
  printResult(context, { pinned: made }, `pinned ${Object.keys(made).length} digests in software/`);
}

/** Each digest into the file of its kind; what no component of that kind has any more is dropped from it. */
async function pinAsNeeded(made: Sums, all: Component[]): Promise<void> {
  const folders = (wanted: boolean): string[] => [
    ...all.filter(({ optional }) => optional === wanted).map(component => mirrorPath(component, '')),
    ...imagesWithFormer(loadComponents())
      .filter(image => isOptional(image, all) === wanted)
      .map(image => `${imagePath(image)}/`),
  ];
  const only = (wanted: string[]): Sums =>
    Object.fromEntries(
      Object.entries(made).filter(([path]) => wanted.some(folder => path.startsWith(folder))),
    );
  await pin(only(folders(false)), folders(false));
  await pin(only(folders(true)), folders(true), OPTIONAL_FILE);
}

async function status({ json }: Globals): Promise<void> {
  const rows = [];
  for (const component of loadComponents()) {
    const folder = buildFolder(component);
    const built = existsSync(folder);
    let bytes = 0;
    if (built) for (const file of filesOf(component)) bytes += (await stat(join(folder, file))).size;
    const { name, version, licence, about, optional } = component;
    rows.push({ name, version, licence, about, optional, built, bytes, folder });
  }
  const lines = rows.map(({ name, version, about, optional, built, bytes }) => {
    const size = built ? formatSize(bytes) : '';
    return `${built ? '✔' : '·'} ${name.padEnd(23)} ${version.padEnd(8)} ${size.padStart(8)}  ${about}${optional ? ' Only when asked for.' : ''}`;
  });
  printResult({ json }, rows, lines, 2);
}
