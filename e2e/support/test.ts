/** Playwright's `test` with what every spec needs: a runner for the file, and a page that may not err silently. */
import { join } from 'node:path';
import AxeBuilder from '@axe-core/playwright';
import { test as base, expect, type Page } from '@playwright/test';
import { BookRunner } from './runner.ts';

export { expect };

interface Options {
  /** Names of the machines behind the book; none means the workstation only. */
  machines: string[];
  /** A folder of e2e/fixtures. */
  book: string;
}

interface Fixtures extends Options {
  runner: BookRunner;
  complaints: string[];
}

/** The runner of the file whose tests are running. */
interface Current {
  file?: string;
  runner?: BookRunner;
}

// An option in the worker's scope would start another worker, and another Chromium, for each file.
export const test = base.extend<Fixtures, { current: Current }>({
  machines: [[], { option: true }],
  book: ['small', { option: true }],
  current: [
    // biome-ignore lint/correctness/noEmptyPattern: Playwright reads from this pattern what a fixture needs
    async ({}, use) => {
      const current: Current = {};
      await use(current);
      await current.runner?.stop();
    },
    { scope: 'worker' },
  ],
  runner: [
    async ({ machines, book, current }, use, { file, project }) => {
      if (current.file !== file) {
        await current.runner?.stop();
        current.runner = await BookRunner.start({ machines, book, sites: join(project.outputDir, 'sites') });
        current.file = file;
      }
      await use(current.runner!);
    },
    { timeout: 600_000 },
  ],
  /** Errors of scripts and refusals of the policy, which a reader would not see but a test must. */
  complaints: [
    async ({ page }, use) => {
      const complaints: string[] = [];
      page.on('pageerror', error => complaints.push(error.message));
      page.on('console', message => {
        if (/Content Security Policy|Refused to/.test(message.text())) complaints.push(message.text());
      });
      await use(complaints);
      expect(complaints).toEqual([]);
    },
    { auto: true },
  ],
});

/** The line of a step for a machine, on a chapter's page. */
export const rowOf = (page: Page, step: string, subject = 'workstation') =>
  page
    .locator(`kfs-step[data-step="${step}"] .kfs-row`)
    .filter({ has: page.locator('.kfs-subject', { hasText: new RegExp(`^${subject}$`) }) });

export const button = (page: Page, step: string, name: string, subject = 'workstation') =>
  rowOf(page, step, subject).getByRole('button', { name: `${name} ${step} on ${subject}`, exact: true });

/** Run, or Run again, whatever happened before. */
export const runButton = (page: Page, step: string, subject = 'workstation') =>
  rowOf(page, step, subject).getByRole('button', { name: /^Run/ });

/** Brings a step to proven, from whatever state it is in. */
export async function prove(page: Page, step: string, subject = 'workstation'): Promise<void> {
  const row = rowOf(page, step, subject);
  await expect(row.getByRole('button', { name: /^Run/ })).toBeEnabled();
  if ((await row.getAttribute('data-status')) !== 'done')
    await row.getByRole('button', { name: /^Run/ }).click();
  await expect(row).toHaveAttribute('data-status', 'done');
}

/** What a terminal shows, as text. */
export const outputOf = (page: Page, step: string) =>
  page.locator(`kfs-step[data-step="${step}"] .xterm-rows`);

/** A step unfolds the output of whichever machine ran last, so this one may be unfolded already. */
export async function showOutput(page: Page, step: string, subject = 'workstation'): Promise<void> {
  const toggle = rowOf(page, step, subject).locator('button[aria-expanded]');
  if ((await toggle.getAttribute('aria-expanded')) === 'false') await toggle.click();
  await expect(toggle).toHaveText(/^Hide output/);
}

export async function expectAccessible(page: Page): Promise<void> {
  // Text that fades has too little contrast for a moment.
  await page.addStyleTag({ content: '* { transition: none !important; }' });
  // Our pages have no frames, for which axe would open a second tab. Describing the elements that pass takes long.
  const axe = new AxeBuilder({ page }).setLegacyMode().options({ resultTypes: ['violations'] });
  const { violations } = await axe.analyze();
  expect(
    violations.map(({ id, nodes }) => `${id}: ${nodes.map(node => node.target.join(' ')).join(', ')}`),
  ).toEqual([]);
}
