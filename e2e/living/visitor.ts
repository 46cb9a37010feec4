/** A reader who has imported the anchor into Chromium, and opens the lab's sites through the port on loopback. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { type BrowserContextOptions, chromium, type Page } from 'playwright-core';
import { openDoor } from '../../runner/lab/applications.ts';
import { chromiumPath } from '../../runner/publish/pdf/chromium-path.ts';
import type { StatePaths } from '../../runner/state.ts';

/** Each visit has a new profile. Without `trusts`, it lacks the anchor. */
export async function atSite<T>(
  paths: StatePaths,
  { site, trusts = true, ...options }: { site: string; trusts?: boolean } & BrowserContextOptions,
  visit: (page: Page) => Promise<T>,
): Promise<T> {
  const { door, domain } = await openDoor(paths);
  const home = mkdtempSync(join(tmpdir(), 'kfs-visitor-'));
  try {
    if (trusts) await importAnchor(home, join(paths.pki, 'services/anchor.crt'));
    await using browser = await chromium.launch({
      executablePath: chromiumPath(),
      args: [`--host-resolver-rules=MAP *.${domain} ${door}, MAP * ~NOTFOUND`, '--no-proxy-server'],
      env: { HOME: home, PATH: process.env.PATH ?? '' },
    });
    return await visit(await browser.newPage({ baseURL: `https://${site}.${domain}`, ...options }));
  } finally {
    rmSync(home, { recursive: true, force: true });
  }
}

export const loggedIn = <T>(
  paths: StatePaths,
  visit: (page: Page) => Promise<T>,
  trusts = true,
): Promise<T> =>
  atSite(paths, { site: 'news', trusts }, async page => {
    await page.goto('/');
    await page.fill('#form-username', 'admin');
    await page.fill('#form-password', readFileSync(join(paths.pki, 'news/admin'), 'utf8'));
    await page.click('form [type=submit]');
    await page.waitForURL('**/unread');
    return visit(page);
  });

async function importAnchor(home: string, anchor: string): Promise<void> {
  const store = join(home, '.pki/nssdb');
  mkdirSync(store, { recursive: true });
  await execa('certutil', ['-d', `sql:${store}`, '-N', '--empty-password']);
  await execa('certutil', ['-d', `sql:${store}`, '-A', '-t', 'C,,', '-n', 'home', '-i', anchor]);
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
