/** Whole sites, kept by the digest of their sources, so that neither a start nor going back to an earlier text needs a build. */
import { cp, mkdir, mkdtempDisposable, readdir, rename, rm, stat, utimes } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import { readJsonIfIntact } from '../../base/json-file.ts';
import { replaceFile } from '../../base/replace-file.ts';
import { siteScripts } from './csp.ts';
import type { Site } from './static.ts';

const KEEP = 3;
/** Written last: a folder without it is no site. */
const STAMP = '.kfs-scripts.json';

export async function keptSite(cache: string, name: string): Promise<Site | undefined> {
  const folder = join(cache, name);
  const scripts = readJsonIfIntact(join(folder, STAMP), z.array(z.string()));
  if (scripts) await utimes(folder, new Date(), new Date());
  return scripts && { folder, scripts };
}

/** Copies a built site into the cache. Another runner may share the cache, and be serving the same site already. */
export async function keepSite(cache: string, name: string, built: string): Promise<Site> {
  await mkdir(cache, { recursive: true, mode: 0o700 });
  const site = { folder: join(cache, name), scripts: await siteScripts(built) };
  await using draft = await mkdtempDisposable(join(cache, '.'));
  await cp(built, draft.path, { recursive: true });
  replaceFile(join(draft.path, STAMP), JSON.stringify(site.scripts));
  if (!(await keptSite(cache, name))) {
    await rm(site.folder, { recursive: true, force: true });
    await rename(draft.path, site.folder);
  }
  await forgetOld(cache);
  return site;
}

/** Keeps the last few, by when they were last served. */
async function forgetOld(cache: string): Promise<void> {
  const builds = await Promise.all(
    (await readdir(cache)).map(async name => ({
      path: join(cache, name),
      at: (await stat(join(cache, name)).catch(() => undefined))?.mtimeMs ?? 0,
    })),
  );
  const old = builds.sort((a, b) => b.at - a.at).slice(KEEP);
  await Promise.all(old.map(({ path }) => rm(path, { recursive: true, force: true })));
}
