/** A page shows what is true, whatever caused it: this tab, another one, the terminal, or an editor. */
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { execa } from 'execa';
import * as fc from 'fast-check';
import type { BookRunner } from './support/runner.ts';
import { button, expect, expectAccessible, outputOf, prove, rowOf, runButton, test } from './support/test.ts';

test.use({ machines: ['n1', 'n2', 'n3', 'n4', 'n5'] });

const FILES = '/basics/files/';
const TROUBLE = '/basics/trouble/';
const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();
const stepOf = (page: Page, step: string) => page.locator(`#step-${step} .kfs-controls`);
const card = (page: Page, name: string) => page.getByRole('region', { name, exact: true });

async function openTab(page: Page, runner: BookRunner, path: string): Promise<Page> {
  const tab = await page.context().newPage();
  await tab.goto(runner.at(path));
  await expect(tab.locator('kfs-link').first()).toHaveAttribute('data-state', 'on');
  return tab;
}

/** All that the runner adds to a chapter, with every output unfolded, and without the times. */
const shown = (page: Page) =>
  page.evaluate(() => {
    for (const fold of document.querySelectorAll<HTMLElement>('.kfs-row [aria-expanded="false"]'))
      fold.click();
    for (const values of document.querySelectorAll<HTMLDetailsElement>('.kfs-variables')) values.open = true;
    return [
      ...document.querySelectorAll<HTMLElement>('kfs-chapter, .kfs-controls, .kfs-values, .kfs-site-notice'),
    ].map(
      part =>
        `${part.innerText.replace(/just now|\d+ min ago|for \d.*/g, '').replace(/\s+/g, ' ')} ${part.querySelectorAll(':disabled').length}`,
    );
  });

test('a refusal goes when its reason does, and a check leaves the output', async ({ page, runner }) => {
  await page.goto(runner.at(FILES));
  await runButton(page, 'second').click();
  await expect(rowOf(page, 'second')).toContainText(/didn’t run.*greet/);
  await press(page, 'Run chapter');
  await expect(page.locator('kfs-chapter')).toContainText('Ran Files: 3 passed.');
  await expect(rowOf(page, 'second')).not.toContainText('greet');
  rmSync(join(runner.state, 'work', 'first', 'copy'));
  const progress = await openTab(page, runner, '/progress/');
  await press(progress, 'Check everything again');
  await expect(stepOf(page, 'second')).toContainText('now fails at line 1');
  await expectAccessible(progress);
  await press(progress, 'Run again second on workstation');
  await expect(rowOf(page, 'second')).toContainText('proven');
  await expect(page.locator('.kfs-verdict')).toHaveCount(0);
  await page.reload();
  await button(page, 'greet', 'Output').click();
  await expect(outputOf(page, 'greet')).toContainText('hello from');
});

test('an open page shows the same as a new one, after random sequences', async ({ page, runner }) => {
  test.slow();
  await page.goto(runner.at(FILES));
  const other = await openTab(page, runner, FILES);
  const plan = () => readFileSync(join(runner.state, 'cluster.yaml'), 'utf8');
  // A button that isn't there, or is disabled, is one that the reader can't press either.
  const click = (tab: Page, name: RegExp) =>
    tab.getByRole('button', { name }).evaluateAll(([first]) => (first as HTMLElement | undefined)?.click());
  const actions: Record<string, () => unknown> = {
    run: () => click(page, /^Run( again)? second/),
    'run in another tab': () => click(other, /^Run( again)? greet/),
    series: () => click(other, /^Run chapter/),
    'run in the terminal': () => runner.kfs('run', 'basics/files'),
    check: () => click(other, /^Re-check second/),
    'undo by hand': () => rmSync(join(runner.state, 'work', 'first', 'greeting'), { force: true }),
    'break or repair the plan': () =>
      plan().includes('nmae') ? runner.editPlan('nmae:', 'name:') : runner.editPlan('name:', 'nmae:'),
  };
  for (const sequence of await fc.sample(fc.shuffledSubarray(Object.keys(actions), { minLength: 7 }), {
    seed: 1,
    numRuns: 4,
  })) {
    for (const name of sequence) {
      await actions[name]!();
      await expect(page.locator('.kfs-going, .kfs-row[data-status="running"]')).toHaveCount(0);
    }
    const fresh = await openTab(page, runner, FILES);
    await expect(async () =>
      expect(await shown(page), sequence.join(', ')).toEqual(await shown(fresh)),
    ).toPass({ timeout: 60_000 });
    await fresh.close();
  }
});

test('a series shows its running step in every tab, and one click leads to a prompt', async ({
  page,
  runner,
}) => {
  await page.setViewportSize({ width: 1280, height: 600 });
  await page.goto(runner.at(TROUBLE));
  await press(page, 'Run chapter');
  await expect(outputOf(page, 'slow')).toContainText(/line \d/);
  await expect(rowOf(page, 'slow')).toBeInViewport();
  await press(page, 'Stop after this step');
  await expect(page.locator('kfs-chapter')).toContainText('Stopping Trouble');
  const other = await openTab(page, runner, TROUBLE);
  await expect(outputOf(other, 'slow')).toContainText('line');
  await button(page, 'slow', 'Stop').click();
  await expect(other.locator('kfs-chapter')).toContainText(
    'Stopped Trouble: 0 passed, 1 stopped, 3 didn’t run.',
  );

  const progress = await openTab(page, runner, '/progress/');
  await runButton(other, 'asks').click();
  await expect(rowOf(page, 'asks')).toContainText('waiting for input');
  await expect(page.locator('kfs-chapter')).toContainText('waiting for input asks on workstation');
  await expect(progress).toHaveTitle(/^asks is waiting for input/);
  await expectAccessible(page);
  await progress.locator('.kfs-going a').click();
  await expect(progress.getByRole('textbox', { name: 'Output of asks' })).toBeFocused();
  await progress.keyboard.type('Ada\n');
  await expect(outputOf(page, 'asks')).toContainText('welcome, Ada');
  await expect(page).toHaveTitle(/^Trouble/);
});

test('a step whose machine stops responding says so, and goes on when it’s back', async ({
  page,
  runner,
}) => {
  await page.goto(runner.at('/cluster/machines/'));
  const pipe = runner.fileOn('n2', 'n2/note');
  await prove(page, 'note', 'n2');
  rmSync(pipe);
  await execa('mkfifo', [pipe]);
  await runButton(page, 'note', 'n2').click();
  await expect(rowOf(page, 'note', 'n2')).toContainText('running');
  await expect(stepOf(page, 'note').locator('.xterm')).toBeVisible();
  const reconnect = runner.machine('n2').silenceLinks();
  await expect(rowOf(page, 'note', 'n2')).toContainText('connection lost');
  reconnect();
  await expect(rowOf(page, 'note', 'n2')).toContainText('running');
  await button(page, 'note', 'Stop', 'n2').click();
  await expect(rowOf(page, 'note', 'n2')).toContainText('failed');
});

test('values follow the plan, and nothing runs while it’s broken', async ({ page, runner }) => {
  await page.goto(runner.at('/cluster/machines/'));
  await page.locator('#step-note').getByText('Variable values').click();
  runner.editPlan('name: small', 'name: tiny');
  await expect(page.locator('#step-note .kfs-values')).toContainText('tiny');
  runner.editPlan('name: tiny', 'nmae: tiny');
  await expect(runButton(page, 'note', 'n1')).toBeDisabled();
  runner.editPlan('nmae: tiny', 'name: tiny');
  await expect(runButton(page, 'note', 'n1')).toBeEnabled();
  await expect(page.locator('.kfs-site-notice')).toHaveCount(0);
});

test('an edit never reaches another machine, and a double click acts once', async ({ page, runner }) => {
  await page.goto(runner.at('/plan/'));
  const other = await openTab(page, runner, '/plan/');
  const save = page.getByRole('button', { name: 'Save' });
  await card(page, 'n4').getByLabel('System disk').fill('/dev/sdz');
  await other.getByRole('button', { name: 'Remove n4' }).dblclick();
  await expect(other.locator('.kfs-machine-card h3')).toHaveText(['n1, the first', 'n2', 'n3', 'n5']);
  await other.getByRole('button', { name: 'Save' }).dblclick();
  await expect(other.locator('.kfs-notice-bar')).toHaveText('The plan is saved.');
  await card(page, 'n5').getByLabel('MAC address').fill('52:54:00:00:00:55');
  await expect(page.locator('.kfs-stale')).toContainText(/n4 was removed.*changes to n4 no longer apply/);
  await expect(save).toBeDisabled();
  await expectAccessible(page);
  await press(page, 'Keep both changes');
  await save.click();
  await expect(card(other, 'n5').getByLabel('MAC address')).toHaveValue('52:54:00:00:00:55');
  expect(readFileSync(join(runner.state, 'cluster.yaml'), 'utf8')).not.toContain('sdz');
});

test('a terminal on a machine takes letters beyond ASCII, and says if the machine is off', async ({
  page,
  runner,
}) => {
  await page.goto(runner.at(FILES));
  await expect(runButton(page, 'greet')).toBeEnabled();
  await page.keyboard.press('Control+`');
  const dock = page.getByRole('region', { name: 'Terminals' });
  const open = async (machine: string) => {
    await dock.getByLabel('Machine', { exact: true }).selectOption(machine);
    await press(page, 'New terminal');
  };
  await expect(dock.locator('textarea')).toBeFocused();
  await open('n1');
  await expect(dock.getByRole('textbox', { name: 'Terminal on n1' })).toBeFocused();
  await page.keyboard.type('echo Jörg-café $(printf Jörg | wc --chars)\n');
  await expect(dock.locator('.xterm-rows')).toContainText('Jörg-café 4');
  await runner.machine('n3').down();
  await open('n3');
  await expect(dock).toContainText('n3 is off, or doesn’t respond');
});
