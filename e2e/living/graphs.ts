/** A reader who logs in to the lab's site `metrics`, and looks at graphs and logs in Chromium. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { METRICS_SITE } from '../../cluster/plan/sites.ts';
import type { StatePaths } from '../../runner/state.ts';
import { atSite } from './visitor.ts';

const PATIENCE_MS = 120_000;
const SERIES = '.vm-legend-item-info__label';

export function asViewer<T>(paths: StatePaths, visit: (page: Page) => Promise<T>): Promise<T> {
  const password = readFileSync(join(paths.pki, 'cluster/metrics-password'), 'utf8').trim();
  const options = { httpCredentials: { username: 'viewer', password }, locale: 'en-US' };
  return atSite(paths, { site: METRICS_SITE, ...options }, page => {
    page.setDefaultTimeout(PATIENCE_MS);
    return visit(page);
  });
}

/** The legend of each ready-made graph, by its title. Rejects if one stays empty. */
export async function legends(page: Page): Promise<Record<string, string[]>> {
  await page.goto('/vmui/#/dashboards');
  const tabs = page.locator('.vm-predefined-panels-tabs__tab');
  await tabs.first().waitFor();
  const found: Record<string, string[]> = {};
  for (const tab of await tabs.all()) {
    await tab.click();
    await page.locator('.vm-predefined-panel').first().waitFor();
    for (const panel of await page.locator('.vm-predefined-panel').all()) {
      await panel.scrollIntoViewIfNeeded();
      const title = await panel.locator('h3').innerText();
      await panel
        .locator(SERIES)
        .first()
        .waitFor()
        .catch(cause => Promise.reject(new Error(`the graph "${title}" has no data`, { cause })));
      found[title] = await panel.locator(SERIES).allInnerTexts();
    }
  }
  return found;
}

export const graph = (page: Page, query: string): Promise<string[]> =>
  textsAt(page, `/vmui/#/?g0.expr=${encodeURIComponent(query)}`, SERIES);

export const search = (page: Page, query: string): Promise<string[]> =>
  textsAt(
    page,
    `/select/vmui/#/?query=${encodeURIComponent(query)}&g0.range_input=1h&g0.relative_time=last_1_hour`,
    '.vm-group-logs-row-content__msg',
  );

async function textsAt(page: Page, url: string, selector: string): Promise<string[]> {
  // vmui reads its query only when it loads, and another fragment alone doesn't load it again.
  await page.goto('about:blank');
  await page.goto(url);
  await page.locator(selector).first().waitFor();
  return page.locator(selector).allInnerTexts();
}

/** The series in the graph of an application's memory, and its newest lines. Rejects if either stays empty. */
export const graphAndLogsOf = (
  paths: StatePaths,
  namespace: string,
): Promise<{ series: string[]; lines: string[] }> =>
  asViewer(paths, async page => ({
    series: await graph(page, `sum by (pod) (pod_memory_working_set_bytes{namespace="${namespace}"})`),
    lines: await search(page, `kubernetes.pod_namespace:="${namespace}"`),
  }));
