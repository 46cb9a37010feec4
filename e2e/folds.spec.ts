/** Folded steps, and the folded lines of a unit. The tests go on from each other. */
import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { compileBook } from '../runner/book/compile.ts';
import { expect, expectAccessible, prove, rowOf, test } from './support/test.ts';

test.use({
  book: 'rules',
  machines: ['n1'],
  permissions: ['clipboard-read', 'clipboard-write'],
});
test.describe.configure({ mode: 'serial' });

const PAGE = '/cluster/folds/';
const step = (page: Page, id: string) => page.locator(`#step-${id}`);
const connected = (page: Page) => expect(rowOf(page, 'first-unit').getByRole('button').first()).toBeEnabled();

test('a folded step is one line that says when it applies, until it is linked or printed', async ({
  page,
  runner,
}) => {
  await page.goto(runner.at(PAGE));
  await connected(page);
  await expect(page.locator('.kfs-folded > summary')).toHaveText([
    'Rejoin Only if you replace a machine',
    'peers Only if your cluster has several machines',
    'A long script One step to run',
    'Make the directories 2 steps to run',
    'One problem',
  ]);
  await expect(page.getByText('The new machine joins the others.')).toBeHidden();
  await expect(step(page, 'peers')).toBeHidden();
  await expectAccessible(page);
  await page.goto(`${runner.origin}${PAGE}#step-rejoin`);
  await expect(step(page, 'rejoin')).toBeInViewport();
  await page.emulateMedia({ media: 'print' });
  expect(await step(page, 'peers').evaluate(element => element.checkVisibility())).toBe(true);
});

test('a hit of the search opens the fold that has its words', async ({ page, runner }) => {
  await page.goto(runner.at('/cluster/turns/'));
  await page.keyboard.press('Control+k');
  await page.getByRole('dialog').getByRole('combobox').fill('rejoin refused');
  await page.getByRole('option', { name: /^Folds/ }).click();
  await expect(step(page, 'rejoin')).toBeVisible();
  await expect(step(page, 'peers')).toBeHidden();
});

test('a repeated hardening block shows only its differences, but is copied and selected whole', async ({
  page,
  runner,
}) => {
  const { steps } = await compileBook(runner.book);
  const text = steps.find(({ id }) => id === 'second-unit')!.text.trimEnd();
  await page.goto(runner.at(PAGE));
  const unit = step(page, 'second-unit');
  const height = async (line: string) =>
    (await unit.locator('.ec-line', { hasText: line }).boundingBox())!.height;
  await expect(step(page, 'first-unit').locator('.repeated')).toHaveCount(0);
  expect(await height('ProtectHome')).toBe(1);
  expect(await height('CAP_NET_ADMIN')).toBeGreaterThan(10);
  await unit.locator('.ec-line').first().hover();
  await unit.locator('.copy button').click();
  expect(await page.evaluate(() => navigator.clipboard.readText())).toBe(text);
  await unit.locator('pre').evaluate(pre => getSelection()?.selectAllChildren(pre));
  await page.keyboard.press('Control+c');
  expect((await page.evaluate(() => navigator.clipboard.readText())).trimEnd()).toBe(text);
  await unit.getByLabel('10 lines of systemd hardening, as in the step first-unit').click();
  expect(await height('ProtectHome')).toBeGreaterThan(10);
});

test('a fold opens when its step is the next to do', async ({ page, runner }) => {
  await page.goto(runner.at(PAGE));
  await connected(page);
  await expect(step(page, 'script')).toBeHidden();
  await prove(page, 'before-the-script');
  await expect(step(page, 'script')).toBeVisible();
});

test('a support fold runs its steps from one line, and opens only for a failure', async ({
  page,
  runner,
}) => {
  const other = await page.context().newPage();
  for (const tab of [other, page]) await tab.goto(runner.at(PAGE));
  const state = (tab: Page) => tab.locator('.kfs-support-line .kfs-state');
  const run = page.getByRole('button', { name: /^Run ?: Make the directories/ });
  await prove(page, 'script');
  await expect(state(page)).toHaveText('not run');
  await expect(step(page, 'first-directory')).toBeHidden();
  writeFileSync(join(runner.state, 'two'), '');
  await run.click();
  for (const tab of [page, other]) {
    await expect(state(tab)).toHaveText('failed');
    await expect(step(tab, 'second-directory').getByText('Remove the file.')).toBeVisible();
  }
  await page.getByText('Make the directories', { exact: true }).click();
  rmSync(join(runner.state, 'two'));
  await run.click();
  for (const tab of [page, other]) await expect(state(tab)).toHaveText('proven');
  await expect(step(page, 'second-directory')).toBeHidden();
  await page.reload();
  await expect(state(page)).toHaveText('proven');
  await expect(run).toHaveCount(0);
  await expect(step(page, 'second-directory')).toBeHidden();
});

test('What can go wrong is folded until a link leads to it', async ({ page, runner }) => {
  await page.goto(runner.at(PAGE));
  const row = page.getByRole('cell', { name: 'Remove the file.' });
  await expect(row).toBeHidden();
  await page.goto(`${runner.origin}${PAGE}#what-can-go-wrong`);
  await expect(row).toBeInViewport();
});

test('a fold opens when its step fails, and when the plan gets a second machine', async ({
  page,
  runner,
}) => {
  await page.goto(runner.at(PAGE));
  await connected(page);
  writeFileSync(join(runner.state, 'refused'), '');
  expect((await runner.kfs('run', 'rejoin')).exitCode).toBe(1);
  await expect(step(page, 'rejoin')).toBeVisible();
  await page.reload();
  await expect(step(page, 'rejoin')).toBeVisible();
  await expect(step(page, 'peers')).toBeHidden();
  const second = '{ name: n2, mac: "52:54:00:00:00:12", address: 10.99.0.12, roles: [node], disk: /dev/sda }';
  runner.editPlan('data: [/dev/sdb]\n', `data: [/dev/sdb]\n  - ${second}\n`);
  await expect(step(page, 'peers')).toBeVisible();
});
