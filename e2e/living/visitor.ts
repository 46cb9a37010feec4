/** A reader who has imported the anchor into Chromium, and opens the lab's sites through the port on loopback. */
import { mkdirSync, mkdtempDisposableSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { type BrowserContextOptions, chromium, type Page } from 'playwright-core';
import { openDoor } from '../../cluster/in-lab/applications.ts';
import { loadPlan } from '../../cluster/plan/load.ts';
import { chromiumPath } from '../../runner/publish/pdf/chromium-path.ts';
import type { StatePaths } from '../../runner/state.ts';

interface Site extends BrowserContextOptions {
  site: string;
  /** Without it, the profile lacks the anchor. */
  trusts?: boolean;
  /** Another domain than the cluster's, with the PEM file of its roots among the keys. */
  zone?: { domain: string; roots: string };
}

type Visit<T> = (page: Page) => Promise<T>;

/** Each visit has a new profile. */
export async function atSite<T>(
  paths: StatePaths,
  { site, trusts = true, zone, ...options }: Site,
  visit: Visit<T>,
): Promise<T> {
  const { door, domain: own } = await openDoor(paths);
  const { domain, roots } = zone ?? { domain: own, roots: 'services/anchor.crt' };
  using home = mkdtempDisposableSync(join(tmpdir(), 'kfs-visitor-'));
  if (trusts) await importRoots(home.path, join(paths.pki, roots));
  await using browser = await chromium.launch({
    executablePath: chromiumPath(),
    args: [`--host-resolver-rules=MAP *.${domain} ${door}, MAP * ~NOTFOUND`, '--no-proxy-server'],
    env: { HOME: home.path, PATH: process.env.PATH ?? '' },
  });
  return await visit(await browser.newPage({ baseURL: `https://${site}.${domain}`, ...options }));
}

export const loggedIn = <T>(paths: StatePaths, visit: Visit<T>, trusts = true): Promise<T> =>
  atSite(paths, { site: 'news', trusts }, async page => {
    await page.goto('/');
    await logIn(page, readFileSync(join(paths.pki, 'news/admin'), 'utf8'));
    return visit(page);
  });

/** To Miniflux. */
export async function logIn(page: Page, password: string): Promise<void> {
  await page.fill('#form-username', 'admin');
  await page.fill('#form-password', password);
  await page.click('form [type=submit]');
  await page.waitForURL('**/unread');
}

/** Opens `https://SITE.PUBLIC-DOMAIN/`, and rejects unless Chromium verifies the certificate against Pebble's roots. */
export function visitPublic<T>(paths: StatePaths, site: string, visit: Visit<T>, trusts = true): Promise<T> {
  const domain = loadPlan(paths.plan).applications?.public?.domain;
  if (!domain) throw new Error('the plan has no public domain: run `kfs lab acme`');
  return atSite(paths, { site, trusts, zone: { domain, roots: 'acme/roots.pem' } }, async page => {
    await page.goto('/');
    return visit(page);
  });
}

async function importRoots(home: string, file: string): Promise<void> {
  const store = join(home, '.pki/nssdb');
  mkdirSync(store, { recursive: true });
  await execa('certutil', ['-d', `sql:${store}`, '-N', '--empty-password']);
  const roots = readFileSync(file, 'utf8').split(/(?=-----BEGIN)/);
  for (const [index, input] of roots.entries())
    await execa({ input })`certutil -d sql:${store} -A -a -t C,, -n root-${index}`;
}

export async function addCategory(page: Page, title: string): Promise<void> {
  await page.goto('/category/create');
  await page.fill('#form-title', title);
  await page.click('main form [type=submit]');
  await page.waitForURL('**/categories');
}

export async function categories(page: Page): Promise<string> {
  await page.goto('/categories');
  return page.innerText('main');
}
