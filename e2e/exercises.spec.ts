/** An exercise, on the page and in the terminal. The tests go on from each other. */
import { existsSync, rmSync, writeFileSync } from 'node:fs';
import { expect, expectAccessible, test } from './support/test.ts';

test.use({ book: 'rules', machines: ['n1'] });
test.describe.configure({ mode: 'serial' });

test('an exercise breaks neither a real machine nor one that is unwell', async ({ page, runner }) => {
  await page.goto(runner.at('/cluster/exercises/'));
  await expect(page.getByText('Exercises run only in the lab.')).toHaveCount(2);
  expect((await runner.kfs('exercise', 'break', 'hall')).all).toContain('only in the lab');
  const fault = runner.fileOn('n1', 'hall-off');
  expect(existsSync(fault)).toBe(false);
  runner.editPlan('    disk:', '    power: lab\n    disk:');
  writeFileSync(fault, '');
  await page.getByRole('button', { name: 'Break it' }).first().click();
  await expect(page.locator('kfs-exercise').first()).toContainText('is already unhealthy');
  rmSync(fault);
});

test('the reader sees the symptom, opens hints one by one, and solves it', async ({ page, runner }) => {
  await page.goto(runner.at('/cluster/exercises/'));
  const hall = page.locator('kfs-exercise').first();
  const press = (name: string) => hall.getByRole('button', { name, exact: true }).click();
  await press('Break it');
  await expect(hall.getByText('no light in the hall', { exact: true }).first()).toBeVisible();
  await expect(hall.locator('kfs-step').first()).toBeHidden();
  await expect(hall.getByText('Hint 2')).toBeHidden();
  await hall.getByText('Hint 1').click();
  await expect(hall.getByText('Hint 2')).toBeVisible();
  await expect(hall.getByText('Hint 3')).toBeHidden();
  await press('Check');
  await expect(hall.getByRole('alert')).toContainText('Not yet');
  await expectAccessible(page);
  expect((await runner.kfs('exercise', 'break', 'attic')).all).toContain('“The hall is dark” is still open');
  await press('Terminal');
  await expect(page.getByRole('textbox', { name: 'Terminal on n1' })).toBeFocused();
  await page.keyboard.press('Control+`');
  rmSync(runner.fileOn('n1', 'hall-off'));
  await press('Check');
  await expect(hall).toContainText('You have solved 1 of 2 exercises.');
  await expect(hall.getByRole('alert')).toHaveCount(0);
});

test('in the terminal, giving up repairs the fault, and solves nothing', async ({ runner }) => {
  const exercise = (...words: string[]) => runner.kfs('exercise', ...words);
  expect((await exercise('check', 'attic')).all).toContain('nothing is broken yet');
  expect((await exercise('break', 'attic')).all).toMatch(/Light the `attic`.\s+no light in the attic/);
  expect((await exercise('check', 'attic')).exitCode).toBe(1);
  expect((await exercise('hint', 'attic', '2')).all).toContain('Look down.');
  expect((await exercise('solve', 'attic')).all).toContain('The switch was off.');
  expect((await exercise('check', 'attic')).exitCode).toBe(0);
  expect((await exercise()).all).toMatch(/hall +solved.*attic +given up.*1 of 2/s);
});
