/** The built software, and the lab's kernel and image, as files for a site's directory `releases` or for a forge's release. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { KfsError } from '../../base/errors.ts';
import { replaceFile } from '../../base/replace-file.ts';
import { ensureKernel, kernelFolder } from '../../lab/uml/kernel.ts';
import { buildAll } from '../../software/build-all.ts';
import { ensureBuilder } from '../../software/builder/builder.ts';
import type { Report } from '../../software/builder/cache.ts';
import { type Component, loadComponents } from '../../software/component.ts';
import { formerName, loadFormer } from '../../software/former.ts';
import { buildFolder } from '../../software/inputs.ts';
import { ensureImage, imageFolder } from '../../software/os-image/build.ts';
import { place } from '../../software/place.ts';
import { listName, pinPublished, publishedFiles, resultSums } from '../../software/published/list.ts';
import { formatSums } from '../../software/sums.ts';

export interface Build {
  name: string;
  /** Its place in the cache. */
  folder: string;
  isOptional: boolean;
  /** Its digests are in `software/`. */
  isPinned: boolean;
  /** Builds it, unless the cache has it. */
  ensure(report: Report, signal: AbortSignal): Promise<unknown>;
}

/** Those named, or else everything that a reader may fetch. */
export async function chooseBuilds(names: string[] = []): Promise<Build[]> {
  const forLab = { isOptional: false, isPinned: false };
  const all: Build[] = [
    ...loadComponents().map(component => buildOf(component.name, component)),
    ...loadFormer().map(component => buildOf(formerName(component), component)),
    { ...forLab, name: 'kernel', folder: await kernelFolder(), ensure: ensureKernel },
    {
      ...forLab,
      name: 'image',
      folder: imageFolder(),
      ensure: (report, signal) => ensureImage({ report, signal }),
    },
  ];
  const known = all.map(({ name }) => name);
  const unknown = names.find(name => !known.includes(name));
  if (unknown !== undefined)
    throw new KfsError('usage', `there is no build ${unknown}`, { next: `builds are ${known.join(', ')}` });
  return all.filter(({ name }) => names.length === 0 || names.includes(name));
}

const buildOf = (name: string, component: Component): Build => ({
  name,
  folder: buildFolder(component),
  isOptional: component.optional,
  isPinned: Boolean(component.go),
  ensure: (report, signal) =>
    buildAll([component], { builder: () => ensureBuilder(report, signal), report, signal }),
});

/** Puts a finished build into a release's directory: its files, and then its list. */
export async function packBuild(folder: string, out: string): Promise<void> {
  const sums = await resultSums([folder]);
  for (const [name, file] of Object.entries(publishedFiles(sums))) await place(file, join(out, name));
  replaceFile(join(out, listName(folder)), formatSums(sums));
}

/** Builds what's missing, and pins what has no digest yet. Optional components are included if they're built. */
export async function prepareReleases(report: Report, signal: AbortSignal): Promise<Record<string, string>> {
  const builds = (await chooseBuilds()).filter(({ isOptional, folder }) => !isOptional || existsSync(folder));
  for (const { ensure } of builds) await ensure(report, signal);
  const sumsOf = (pinned: boolean) =>
    resultSums(builds.filter(({ isPinned }) => isPinned === pinned).map(({ folder }) => folder));
  const unpinned = await sumsOf(false);
  pinPublished(unpinned);
  const files = Object.entries(publishedFiles({ ...unpinned, ...(await sumsOf(true)) }));
  return Object.fromEntries(files.map(([name, file]) => [`releases/${name}`, file]));
}
