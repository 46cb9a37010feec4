/** The ways through the book, and the ways out of trouble. */
import { expect, expectAccessible, runButton, test } from './support/test.ts';

test('a route that is chosen on the cover decides what Progress and kfs run do', async ({ page, runner }) => {
  await page.goto(runner.at('/'));
  await page.locator('[data-route="short"] summary').click();
  await expect(page.locator('[data-route="short"] details a')).toHaveText(['Files']);
  await page.locator('[data-route="short"]').getByRole('button', { name: 'Follow this route' }).click();
  await expect(page).toHaveURL(`${runner.origin}/basics/files/`);
  expect((await runner.kfs('run')).exitCode).toBe(0);
  await page.goto(`${runner.origin}/progress/`);
  await expect(page.locator('kfs-overview')).toContainText(
    'No step is left to do on the route “The short way”',
  );
  await page.getByRole('link', { name: 'Choose another route' }).click();
  await expect(page.locator('[data-route="short"]')).toContainText('This is your route');
  await page.locator('[data-route="all"]').getByRole('button').click();
  await expect(page).toHaveURL(`${runner.origin}/basics/trouble/`);
});

test('a failed step shows the row that matches its output', async ({ page, runner }) => {
  await page.goto(runner.at('/basics/trouble/'));
  await runButton(page, 'unproven').click();
  await expect(page.locator('#step-unproven .troubles dd')).toHaveText([
    'No step has made it.',
    'Begin with Files. (Trouble)',
  ]);
  await expectAccessible(page);
});

test('a pasted message leads to its row, with another name and another number', async ({ page, runner }) => {
  await page.goto(runner.at('/basics/files/'));
  await page.keyboard.press('Control+k');
  await page.getByRole('dialog').getByRole('combobox').fill('error: attic lacks 12.5 GiB');
  await page.keyboard.press('Enter');
  await expect(page.locator(':target')).toContainText('Buy a larger one');
  await expectAccessible(page);
});

test('the search retries with fewer words, and says which it left out', async ({ page, runner }) => {
  await page.goto(runner.at('/basics/files/'));
  await page.keyboard.press('Control+k');
  await page.getByRole('dialog').getByRole('combobox').fill('wiping sideways');
  await expect(page.getByRole('dialog').getByRole('status')).toContainText('are without “sideways”');
  await expect(page.getByRole('option').first()).toContainText('Machines');
});

test('troubleshooting is folded, and its filter takes words or a pasted message', async ({
  page,
  runner,
}) => {
  await page.goto(runner.at('/trouble/'));
  const rows = page.locator('.troubles > div:visible');
  await expect(page.getByRole('searchbox')).toBeVisible();
  await expect(rows).toHaveCount(0);
  for (const query of ['LARGER buy', 'error: attic lacks 12.5 GiB']) {
    await page.getByRole('searchbox').fill(query);
    await expect(rows).toHaveText([/Buy a larger one/]);
  }
  await page.goto(`${runner.origin}/basics/files/`);
  await page.goBack();
  await expect(rows).toHaveText([/Buy a larger one/]);
  await expectAccessible(page);
  await page.getByRole('searchbox').fill('dachshund');
  await expect(page.locator('trouble-filter').getByRole('status')).toContainText('No entry matches');
  await page.getByRole('searchbox').fill('');
  await expect(page.locator('.trouble-group').first()).toBeVisible();
  await expect(rows).toHaveCount(0);
});

test('troubleshooting and the search say when the messages didn’t load, and try again', async ({
  page,
  runner,
}) => {
  const message = 'error: attic lacks 12.5 GiB';
  await page.route('**/troubles.json', route => route.fulfill({ body: '[{"id":' }));
  await page.goto(runner.at('/trouble/'));
  await page.getByRole('searchbox').fill(message);
  await expect(page.locator('trouble-filter').getByRole('status')).toContainText('didn’t load');
  await page.keyboard.press('Control+k');
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('combobox').fill('wiping');
  await expect(dialog.getByRole('status')).toContainText('didn’t load');
  await expect(dialog.getByRole('option').first()).toContainText('Machines');
  await page.unroute('**/troubles.json');
  await expect(page.locator('[data-best]')).toContainText('Buy a larger one');
  await dialog.getByRole('combobox').fill(message);
  await expect(dialog.getByRole('option').first()).toContainText('Troubleshooting');
});

test('the form of the plan takes a target for backups and a site, and forgets them again', async ({
  page,
  runner,
}) => {
  await page.goto(runner.at('/plan/'));
  const file = page.locator('.kfs-file');
  await page.locator('summary', { hasText: 'Backups' }).click();
  await page.getByLabel('Target').fill('rest:https://attic.example.org/home');
  await expect(file).toContainText('target: rest:https://attic.example.org/home');
  await page.getByLabel('Target').fill('');
  await expect(file).not.toContainText('backup:');
  await page.locator('summary', { hasText: 'Applications' }).click();
  const sites = page.getByRole('group', { name: 'Sites' });
  await sites.getByRole('button', { name: 'Add one' }).click();
  await sites.getByLabel('Name', { exact: true }).fill('photos');
  await expect(file).toContainText('name: photos');
  await expectAccessible(page);
  await sites.getByRole('button', { name: 'Remove' }).click();
  await expect(file).not.toContainText('photos');
  await expect(file).not.toContainText('applications:');
});
