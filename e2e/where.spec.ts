/** A reader always knows where they are. The tests follow one reader from a fresh start, in this order. */

import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { expect, expectAccessible, prove, runButton, test } from './support/test.ts';

const FILES = '/basics/files/';
const chapter = (page: Page, title: string) =>
  page.getByRole('table', { name: 'Chapters' }).getByRole('row').filter({ hasText: title });

test('before the first step, the cover says Begin, and a chapter for machines says that it needs a plan', async ({
  page,
  runner,
}) => {
  await page.goto(runner.at('/progress/'));
  await expect(chapter(page, 'Machines')).toContainText('needs a plan');
  await expect(page.locator('a[data-chapter="cluster/machines"] kfs-ring svg')).toBeVisible();
  await expect(page.getByRole('button', { name: 'Check everything again' })).toBeDisabled();
  await expect(page.getByRole('grid')).toHaveCount(0);
  await page.goto(`${runner.origin}/`);
  await expect(page.locator('kfs-continue .how-far')).toBeAttached();
  await expect(page.getByRole('link', { name: 'Begin: The short way' })).toBeVisible();
});

test('the cover, Progress, and kfs status lead to the same next step', async ({ page, runner }) => {
  await page.goto(runner.at(FILES));
  await prove(page, 'greet');
  for (const path of ['/', '/progress/']) {
    await page.goto(runner.origin + path);
    await page.getByRole('link', { name: 'Continue: Files' }).click();
    await expect(page).toHaveURL(`${runner.origin}${FILES}#step-second`);
  }
  expect((await runner.kfs('status')).stdout).toMatch(
    /Next: second on workstation, in Files\n {2}→ kfs run basics\/files$/,
  );
  const { next } = JSON.parse((await runner.kfs('status', '--chapters', '--json')).stdout);
  expect(next).toMatchObject({ step: 'second', page: 'basics/files' });
});

test('page, Progress, and terminal count alike, also after kfs run beside the page', async ({
  page,
  runner,
}) => {
  await page.goto(runner.at(FILES));
  expect((await runner.kfs('run', 'basics/files')).exitCode).toBe(0);
  await expect(page.locator('kfs-chapter')).toContainText('2 of 2 proven');
  await page.goto(`${runner.origin}/progress/`);
  await chapter(page, 'Files').getByRole('link', { name: '2 of 2 proven' }).click();
  const grid = page.getByRole('grid', { name: 'Steps by machines' });
  await expect(grid.locator('tbody th')).toHaveText([
    'Files 2 of 2 proven',
    'greet',
    'second',
    /^who.*not counted$/,
  ]);
  const { stdout } = await runner.kfs('status');
  expect(stdout).toContain('Files  2 of 2 proven');
  expect(stdout).toContain(`The whole book: ${await page.locator('.kfs-overview-whole').innerText()}`);
  await expect(chapter(page, 'Trouble')).toContainText('5 min');
  await expect(page.getByRole('link', { name: 'Continue: Trouble' })).toHaveAttribute(
    'href',
    '/basics/trouble/',
  );
  await expectAccessible(page);
});

test('one button checks everything again, and Continue leads to what has drifted', async ({
  page,
  runner,
}) => {
  rmSync(join(runner.state, 'work', 'first', 'copy'));
  await page.goto(runner.at('/progress/'));
  await page.getByRole('button', { name: 'Check everything again' }).click();
  await expect(page.locator('kfs-overview')).toContainText('1 passed, 1 failed');
  await expect(chapter(page, 'Files')).toContainText('1 of 2 proven, 1 to check again');
  await expect(page.locator('kfs-overview')).toContainText(
    'The next step is second on workstation (drifted)',
  );
});

test('one click opens a terminal that has kfs, the book’s programs, and its variables', async ({
  page,
  runner,
}) => {
  mkdirSync(join(runner.state, 'bin'), { recursive: true });
  writeFileSync(join(runner.state, 'bin', 'kubectl'), '', { mode: 0o755 });
  // As on a busy computer, the reader types before the runner has attached the terminal.
  const typed = Promise.withResolvers<void>();
  await page.routeWebSocket(/./, socket => {
    const server = socket.connectToServer();
    socket.onMessage(async message => {
      if (message.includes('attach.shell')) await typed.promise;
      server.send(message);
    });
  });
  await page.goto(runner.at(FILES));
  await expect(runButton(page, 'greet')).toBeEnabled();
  await page.getByRole('button', { name: 'Terminal' }).first().click();
  const dock = page.getByRole('region', { name: 'Terminals' });
  await expect(dock.locator('.xterm textarea')).toBeFocused();
  await page.keyboard.type('command -v kubectl; cat "$KFS_HOME/first/greeting"; kfs --version\n');
  typed.resolve();
  for (const text of [join(runner.state, 'bin', 'kubectl'), 'hello from', /kfs \d+\.\d+/])
    await expect(dock.locator('.xterm-rows')).toContainText(text);
});

test('the search takes the keyboard at once, and the arrows and Enter choose a result', async ({
  page,
  runner,
}) => {
  await page.goto(runner.at(FILES));
  await page.keyboard.press('Control+k');
  await page.keyboard.type('what is a chapter?');
  // On a busy host, the results for its first letters come first.
  await expect(page.getByRole('dialog').getByRole('status')).toContainText('for what is a chapter?');
  const second = page.getByRole('listbox').getByRole('option').nth(1);
  const href = await second.getAttribute('href');
  await page.keyboard.press('ArrowDown');
  await expect(second).toHaveAttribute('aria-selected', 'true');
  await expectAccessible(page);
  await page.keyboard.press('Enter');
  await expect(page).toHaveURL(runner.origin + href);
});

test('the search finds the beginning of a word, and invents nothing', async ({ page, runner }) => {
  await page.goto(runner.at(FILES));
  await page.keyboard.press('Control+k');
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('combobox').fill('greeti');
  await expect(dialog.getByRole('option').first()).toContainText('Files');
  await dialog.getByRole('combobox').fill('greetingcard');
  await expect(dialog.getByRole('status')).toHaveText('The book doesn’t contain “greetingcard”.');
  await expect(dialog.getByRole('option')).toHaveCount(0);
});

test('without a plan, no machine is welcome', async ({ page, runner }) => {
  await page.goto(runner.at('/plan/'));
  const form = page.getByRole('region', { name: 'New machines' });
  await expect(form).toContainText('as soon as you have saved a plan');
  await expect(form.getByRole('button', { name: 'Let them join for an hour' })).toBeDisabled();
  await expect(form).not.toContainText('sudo');
});

test('the proposed plan grows to three machines in an unsaved subnet, and says what keeps it from being saved', async ({
  page,
  runner,
}) => {
  await page.goto(runner.at('/plan/'));
  const cards = page.locator('.kfs-machine-card');
  await page.getByLabel('Subnet').fill('127.9.9.0/24');
  await page.getByRole('button', { name: 'Add two' }).click();
  await expect(page.getByRole('status').filter({ hasText: 'Correct the plan first' })).toBeAttached();
  await page.getByLabel('Subnet').fill('10.98.0.0/24');
  await page.getByLabel('Router').fill('10.98.0.1');
  await page.getByLabel('This workstation').fill('10.98.0.2');
  await page.getByRole('region', { name: 'The Kubernetes API' }).getByLabel('Address').fill('10.98.0.254');
  await cards.first().getByLabel('Address', { exact: true }).fill('10.98.0.21');
  await page.getByRole('button', { name: 'Add two' }).click();
  await expect(cards.getByRole('heading')).toHaveText(['n1, the first', 'n2', 'n3']);
  await expect(cards.last().getByLabel('Address', { exact: true })).toHaveValue('10.98.0.23');
  await expect(cards.first().getByRole('button', { name: /^Remove/ })).toHaveCount(0);

  const mac = cards.nth(1).getByLabel('MAC address');
  await expect(cards.nth(1)).toContainText('The MAC address is missing');
  await expect(mac).toHaveAttribute('aria-invalid', 'false');
  await expect(page.locator('.kfs-plan')).not.toContainText('`');
  await expectAccessible(page);
  await mac.fill('52:54:00:00:00:22');
  await cards.last().getByLabel('MAC address').fill('52:54:00:00:00:23');
  await expect(page.getByRole('button', { name: 'Save' })).toBeEnabled();

  await page.getByRole('button', { name: 'Remove n3' }).click();
  await expect(cards.nth(1).getByLabel('Name')).toBeFocused();
  await expect(page.getByText(/You can’t save yet: .*etcd/)).toBeInViewport();
  await page.getByRole('button', { name: /^Go to Roles/ }).click();
  await expect(page.locator('.kfs-problem:visible').first()).toBeInViewport();
});

test('after a restart, the old tab says what to do, also after a reload, until it has the new URL', async ({
  page,
  context,
  runner,
}) => {
  await page.goto(runner.at(FILES));
  await expect(runButton(page, 'greet')).toBeEnabled();
  await runner.down();
  await runner.up(new URL(runner.url).port);
  const notice = page.getByRole('region', { name: 'The runner has restarted' });
  await expect(notice).toContainText('Open the URL that it printed last');
  await page.reload();
  await expect(notice).toContainText('Open the URL that it printed last');
  await expect(page.getByText('To run the steps from this page')).toBeHidden();
  await expectAccessible(page);

  const other = await context.newPage();
  await other.goto(runner.origin + FILES);
  await other.goto(runner.at(FILES));
  await expect(runButton(other, 'greet')).toBeEnabled();
  await notice.getByRole('button', { name: 'Reload' }).click();
  await expect(runButton(page, 'greet')).toBeEnabled();
});
