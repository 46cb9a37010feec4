import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Locator } from '@playwright/test';
import { markServing } from '../cluster/install/serving.ts';
import { button, expect, outputOf, prove, rowOf, runButton, showOutput, test } from './support/test.ts';

test.use({ machines: ['n1', 'n2', 'n3'] });

const PAGE = '/cluster/machines/';

/** The dock opens with a terminal. This adds one on a machine. */
async function addTerminal(dock: Locator, machine: string): Promise<void> {
  await expect(dock.locator('.xterm-rows')).toContainText(/[#$]/);
  await dock.getByLabel('Machine', { exact: true }).selectOption(machine);
  await dock.getByRole('button', { name: 'New terminal' }).click();
  await expect(dock.getByLabel(`Terminal on ${machine}`, { exact: true }).first()).toBeAttached();
  await expect(dock.locator('.xterm-rows')).toContainText(/[#$]/);
}

test('a role fans out: each machine has its own line, state and output', async ({ page, runner }) => {
  await page.goto(runner.at(PAGE));
  const step = page.locator('kfs-step[data-step="note"]');
  await step.getByRole('button', { name: 'Run on all 3' }).click();
  await expect(rowOf(page, 'note', 'n1')).toContainText('proven');
  await expect(rowOf(page, 'note', 'n2')).toContainText('proven');
  await expect(rowOf(page, 'note', 'n3')).toContainText('proven');
  expect(readFileSync(runner.fileOn('n3', 'n3/note'), 'utf8')).toBe('I am n3 of small\n');
  for (const machine of ['n2', 'n1']) {
    await showOutput(page, 'note', machine);
    await expect(outputOf(page, 'note')).toContainText(`I am ${machine} of small`);
  }
  await button(page, 'note', 'Hide output', 'n1').click();
  await expect(outputOf(page, 'note')).toHaveCount(0);
  await button(page, 'note', 'Re-check', 'n1').click();
  await expect(rowOf(page, 'note', 'n1')).toContainText('proven');
});

test('what destroys asks for the machine’s name, and takes nothing less', async ({ page, runner }) => {
  await page.goto(runner.at(PAGE));
  await prove(page, 'note', 'n1');
  await runButton(page, 'wipe', 'n1').click();
  const dialog = page.getByRole('dialog', { name: "You can't undo this" });
  const go = dialog.getByRole('button', { name: 'Destroy and run' });
  await expect(go).toBeDisabled();
  await dialog.getByLabel('Type n1 to go on').fill('n2');
  await expect(go).toBeDisabled();
  await page.keyboard.press('Escape');
  await expect(dialog).toBeHidden();
  await expect(rowOf(page, 'wipe', 'n1')).toContainText('not run');
  await runButton(page, 'wipe', 'n1').click();
  await dialog.getByLabel('Type n1 to go on').fill('n1');
  await page.keyboard.press('Enter');
  await expect(rowOf(page, 'wipe', 'n1')).toContainText('proven');
});

test('a step for hands waits for the person, who says when it is done', async ({ page, runner }) => {
  await page.goto(runner.at(PAGE));
  await prove(page, 'note', 'n1');
  await runButton(page, 'press', 'n1').click();
  await expect(rowOf(page, 'press', 'n1')).toContainText('waiting for you');
  await button(page, 'press', 'It is done', 'n1').click();
  await expect(rowOf(page, 'press', 'n1')).toContainText('proven');
});

test('a drifted machine is found by Re-check', async ({ page, runner }) => {
  await page.goto(runner.at(PAGE));
  await prove(page, 'note', 'n2');
  await page.keyboard.press('Control+`');
  const dock = page.getByRole('region', { name: 'Terminals' });
  await addTerminal(dock, 'n2');
  await dock.locator('.xterm').click();
  await page.keyboard.type('rm -r "$HOME/n2"; echo gone-$((20+22))\n');
  await expect(dock.locator('.xterm-rows')).toContainText('gone-42');
  await page.keyboard.press('Control+`');
  await button(page, 'note', 'Re-check', 'n2').click();
  await expect(rowOf(page, 'note', 'n2')).toContainText('drifted');
});

test('a terminal survives a reload, with what it has shown', async ({ page, runner }) => {
  await page.goto(runner.at('/basics/files/'));
  await expect(runButton(page, 'greet')).toBeEnabled();
  await page.getByRole('button', { name: 'Terminal' }).first().click();
  const dock = page.getByRole('region', { name: 'Terminals' });
  await addTerminal(dock, 'n1');
  await expect(dock.locator('.xterm textarea')).toBeFocused();
  await page.keyboard.type('echo mark-$((40+2)) $KFS_MACHINE $KFS_ADDRESS\n');
  await expect(dock.locator('.xterm-rows')).toContainText('mark-42 n1 10.99.0.11');
  await page.reload();
  await expect(dock.locator('.xterm-rows')).toContainText('mark-42');
  await dock.locator('.xterm').click();
  await page.keyboard.type('exit\n');
  await expect(dock.locator('.xterm-rows')).toContainText('the shell has ended');
  await dock.getByRole('button', { name: 'Close the terminal on n1' }).click();
  await expect(dock.getByRole('tab', { name: /^n1/ })).toHaveCount(0);
});

test('the matrix shows every step by every machine, live, and leads to the transcript', async ({
  page,
  context,
  runner,
}) => {
  await page.goto(runner.at('/progress/'));
  await page.getByText('Every step on every machine').click();
  const grid = page.getByRole('grid', { name: 'Steps by machines' });
  await expect(grid.getByRole('columnheader')).toHaveText(['Step', 'workstation', 'n1', 'n2', 'n3']);
  const chapter = await context.newPage();
  await chapter.goto(`${runner.origin}/basics/files/`);
  await prove(chapter, 'greet');
  const cell = grid.getByRole('link', { name: 'greet on workstation: proven' });
  await expect(cell).toBeVisible();
  await page.getByLabel('Text of the step').fill('greet');
  await expect(grid.locator('tbody tr:not(.kfs-grid-chapter)')).toHaveCount(1);
  await cell.click();
  const replay = page.getByRole('region', { name: 'greet on workstation' });
  await expect(replay).toContainText('sha256');
  await expect(replay.locator('.xterm-rows')).toContainText('hello from');
  const [raw] = await Promise.all([
    page.waitForEvent('download'),
    replay.getByRole('button', { name: 'Download as printed' }).click(),
  ]);
  expect(readFileSync(await raw.path(), 'utf8')).toContain('hello from');
  const [cast] = await Promise.all([
    page.waitForEvent('download'),
    replay.getByRole('button', { name: 'Download for asciinema' }).click(),
  ]);
  expect(JSON.parse(readFileSync(await cast.path(), 'utf8').split('\n')[0]!).version).toBe(2);
});

test('a transcript replays with its timing', async ({ page, runner }) => {
  // On a busy host, the fifteenth line may have left the terminal when we look.
  const late = /line (1[5-9]|[2-9]\d)/;
  await page.goto(runner.at('/basics/trouble/'));
  await runButton(page, 'slow').click();
  await expect(outputOf(page, 'slow')).toContainText(late);
  await button(page, 'slow', 'Stop').click();
  await expect(rowOf(page, 'slow')).toContainText('failed');
  await rowOf(page, 'slow').getByRole('link', { name: 'Transcript' }).click();
  const rows = page.locator('kfs-replay .xterm-rows');
  await expect(rows).toContainText(late);
  await page.getByLabel('Time').fill('0');
  await expect(rows).not.toContainText(/line [3-9]|line \d\d/);
  // The early lines are there for only a second, so the page itself notes each screen.
  const screens = await rows.evaluateHandle(element => {
    const seen: string[] = [];
    new MutationObserver(() => seen.push(element.textContent)).observe(element, {
      childList: true,
      subtree: true,
    });
    return seen;
  });
  await page.getByRole('button', { name: 'Play' }).click();
  await expect(rows).toContainText(/line [3-9]|line \d\d/);
  await page.getByLabel('Speed').selectOption('20');
  await expect(rows).toContainText(late);
  expect((await screens.jsonValue()).filter(text => /line [2-9]/.test(text) && !late.test(text))).not.toEqual(
    [],
  );
});

test('the grid is one tab stop and moves by the arrow keys', async ({ page, runner }) => {
  await page.goto(runner.at('/progress/'));
  await page.getByText('Every step on every machine').click();
  const first = page.locator('.kfs-grid td a').first();
  await first.focus();
  await page.keyboard.press('ArrowDown');
  await expect(page.locator('.kfs-grid td a:focus')).toHaveAttribute('aria-label', /^second on workstation/);
  await expect(page.locator('.kfs-grid td a[tabindex="0"]')).toHaveCount(1);
});

test('the plan page shows the file’s own messages, what becomes stale, and keeps the comments', async ({
  page,
  runner,
}) => {
  await page.goto(runner.at(PAGE));
  await prove(page, 'note', 'n2');
  await page.goto(`${runner.origin}/plan/`);
  const save = page.getByRole('button', { name: 'Save' });
  const name = page.getByRole('region', { name: 'The cluster' }).getByLabel('Name');
  await expect(name).toHaveValue('small');
  await expect(save).toBeDisabled();
  await name.fill('Not a name');
  await expect(page.getByText('is not a DNS label').first()).toBeVisible();
  await expect(save).toBeDisabled();
  await name.fill('smaller');
  await expect(page.locator('.kfs-stale')).toContainText('note on n2');
  await save.click();
  await expect(page.locator('.kfs-notice-bar')).toHaveText('The plan is saved.');
  await expect(save).toBeDisabled();
  const file = readFileSync(join(runner.state, 'cluster.yaml'), 'utf8');
  expect(file).toContain('name: smaller');
  expect(file).toContain('# The plan of a test; this comment must stay.');
  expect(file).toContain('workstation: 10.99.0.2 # this laptop');
  await page.goto(`${runner.origin}${PAGE}`);
  await expect(rowOf(page, 'note', 'n2')).toContainText('stale');
});

test('of a machine that joins, the form asks only for its MAC address', async ({ page, runner }) => {
  await page.goto(runner.at('/plan/'));
  const cards = page.locator('.kfs-machine-card');
  await expect(cards).not.toHaveCount(0);
  const count = await cards.count();
  await page.getByRole('button', { name: 'Add a machine' }).click();
  await expect(cards).toHaveCount(count + 1);
  const save = page.getByRole('button', { name: 'Save' });
  await expect(save).toBeDisabled();
  await cards.last().getByLabel('MAC address').fill('52:54:00:00:00:77');
  await expect(save).toBeEnabled();
  await save.click();
  await expect(page.locator('.kfs-notice-bar')).toHaveText('The plan is saved.');
  await expect(save).toBeDisabled();
  expect(readFileSync(join(runner.state, 'cluster.yaml'), 'utf8')).toContain('52:54:00:00:00:77');
});

test('a report fills in a machine, but a used disk only with its serial number', async ({ page, runner }) => {
  await page.goto(runner.at('/plan/'));
  const card = page.locator('.kfs-machine-card').last();
  await card.getByText('Fill in from').click();
  await card
    .getByLabel('Report')
    .setInputFiles(join(import.meta.dirname, '../cluster/plan/testing/office-pc.json'));
  await card.getByRole('button', { name: 'Fill in' }).click();
  await expect(card.getByRole('alert')).toContainText("isn't empty: OFFICE0-n1");
  await card.getByLabel('Serial numbers').fill('OFFICE0-n1');
  await page.keyboard.press('Enter');
  await expect(card.getByLabel('Data disks')).toHaveValue('system');
  await expect(card).toContainText('is the only disk that can hold the system');
  await page.getByRole('button', { name: 'Save' }).click();
  const saved = () => readFileSync(join(runner.state, 'cluster.yaml'), 'utf8');
  await expect.poll(saved).toMatch(/by-serial\/OFFICE0-n1.*contents: erase/s);
});

test('machines that the plan doesn’t have may join for an hour, until somebody ends it', async ({
  page,
  runner,
}) => {
  await page.goto(runner.at('/plan/'));
  const form = page.getByRole('region', { name: 'New machines' });
  await form.getByLabel('How many machines?').fill('3');
  await form.getByRole('button', { name: 'Let them join for an hour' }).click();
  await expect(form).toContainText(
    'No machine can join yet, because “kfs install serve --boot” isn’t running',
  );
  const service = await markServing(join(runner.state, 'os', 'install'));
  await expect(form).toContainText('3 machines may still join until');
  service?.release();
  const welcome = join(runner.state, 'os', 'install', 'welcome.json');
  expect(JSON.parse(readFileSync(welcome, 'utf8')).left).toBe(3);
  await page.reload();
  await form.getByRole('button', { name: 'Stop accepting machines' }).click();
  await expect(form).not.toContainText('join until');
  expect(JSON.parse(readFileSync(welcome, 'utf8')).left).toBe(0);
});

test('a plan that was changed by someone else meanwhile is not overwritten', async ({ page, runner }) => {
  await page.goto(runner.at('/plan/'));
  const domain = page.getByLabel('Domain', { exact: true });
  await domain.fill('other.home.arpa');
  await expect(page.getByRole('button', { name: 'Save' })).toBeEnabled();
  runner.editPlan('# The plan of a test', '# Edited by hand. The plan of a test');
  await expect(page.getByRole('status').filter({ hasText: 'Only its comments' })).toBeVisible();
  await expect(page.getByRole('button', { name: 'Save' })).toBeDisabled();
  expect(readFileSync(join(runner.state, 'cluster.yaml'), 'utf8')).toContain('# Edited by hand');
});

test('without certificates the page says where they come from', async ({ page, runner }) => {
  await page.goto(runner.at('/certificates/'));
  await expect(page.locator('kfs-certificates')).toContainText('There are no certificates yet');
});
