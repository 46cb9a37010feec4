import { expect, runButton, test } from './support/test.ts';

const FILES = '/basics/files/';

test("an edit of the prose shows by itself in its page's tab, and an error leaves the page", async ({
  page,
  context,
  runner,
}) => {
  const other = await context.newPage();
  for (const [tab, path] of [
    [page, FILES],
    [other, '/basics/trouble/'],
  ] as const) {
    await tab.goto(runner.at(path));
    await expect(tab.locator('.kfs-row').first()).toBeAttached();
  }
  const notice = { name: 'The book has changed' };
  runner.edit('basics/01-files.mdx', '```sh', 'A new sentence.\n\n```sh');
  await expect(page.getByText('A new sentence.')).toBeVisible({ timeout: 180_000 });
  await expect(other.getByRole('region', notice).getByRole('button', { name: 'Reload' })).toBeVisible();
  await expect(runButton(page, 'greet')).toBeEnabled();
  await expect(page.getByRole('region', notice)).toHaveCount(0);
  runner.edit('basics/01-files.mdx', 'A new sentence.', '<Missing />');
  await expect(page.getByRole('region', notice)).toContainText(/01-files\.mdx:\d+/);
  await page.reload();
  await expect(page.getByText('A new sentence.')).toBeVisible();
  await expect(runButton(page, 'greet')).toBeEnabled();
  runner.edit('basics/01-files.mdx', '<Missing />', 'It works again.');
  await expect(page.getByText('It works again.')).toBeVisible();
});
