/** A device that trusts the lab's public CA, and not the cluster's own, and opens a site by its second name. */
import type { Page } from 'playwright-core';
import { loadPlan } from '../../cluster/plan/load.ts';
import type { StatePaths } from '../../runner/state.ts';
import { atSite } from './visitor.ts';

/** Opens `https://SITE.PUBLIC-DOMAIN/`, and rejects unless Chromium verifies the certificate against Pebble's roots. */
export function visitPublic<T>(
  paths: StatePaths,
  site: string,
  visit: (page: Page) => Promise<T>,
  trusts = true,
): Promise<T> {
  const domain = loadPlan(paths.plan).applications?.public?.domain;
  if (!domain) throw new Error('the plan has no public domain: run `kfs lab acme`');
  return atSite(paths, { site, trusts, zone: { domain, roots: 'acme/roots.pem' } }, async page => {
    await page.goto('/');
    return visit(page);
  });
}
