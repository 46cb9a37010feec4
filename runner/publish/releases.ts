/** The built software, and the lab's kernel and image, as files for the site's directory `releases`. */
import { existsSync } from 'node:fs';
import { dirname } from 'node:path';
import { ensureKernel } from '../../lab/uml/kernel.ts';
import { buildAll } from '../../software/build-all.ts';
import { ensureBuilder } from '../../software/builder/builder.ts';
import { cacheFolder, type Report } from '../../software/builder/cache.ts';
import { loadComponents } from '../../software/component.ts';
import { loadFormer } from '../../software/former.ts';
import { buildFolder } from '../../software/inputs.ts';
import { ensureImage } from '../../software/os-image/build.ts';
import { pinPublished, publishedName, resultSums } from '../../software/published/list.ts';

/** Builds what's missing, and pins what has no digest yet. Optional components are included if they're built. */
export async function prepareReleases(report: Report, signal: AbortSignal): Promise<Record<string, string>> {
  const components = [...loadComponents(), ...loadFormer()].filter(
    component => !component.optional || existsSync(buildFolder(component)),
  );
  const built = await buildAll(components, { builder: () => ensureBuilder(report, signal), report, signal });
  const folders = (go: boolean) =>
    built.filter(({ component }) => Boolean(component.go) === go).map(({ folder }) => folder);
  const kernel = dirname((await ensureKernel(report, signal)).linux);
  const image = await ensureImage({ report, signal });
  const unpinned = await resultSums([...folders(false), kernel, image]);
  pinPublished(unpinned);
  const all = Object.entries({ ...unpinned, ...(await resultSums(folders(true))) });
  return Object.fromEntries(
    all.map(([path, digest]) => [`releases/${publishedName(path, digest)}`, cacheFolder(path)]),
  );
}
