/** Next, the contents, and the cover follow the reader's route and ticks: in the browser's storage, or the runner's. */
import type { Page } from '@playwright/test';
import { expect, expectAccessible, rowOf, test } from './support/test.ts';

const next = (page: Page) => page.locator('a[rel="next"]');
const tick = (page: Page) => page.locator('.kfs-tick input');
const inContents = (page: Page, slug: string) => page.locator(`.book-contents a[data-chapter="${slug}"]`);

async function follow(page: Page, cover: string): Promise<void> {
  await page.goto(cover);
  await page.locator('[data-route="tour"]').getByRole('button', { name: 'Follow this route' }).click();
  await expect(page.locator('.kfs-place')).toContainText('A tour: page 1 of 4.');
}

for (const hasRunner of [false, true])
  test(`${hasRunner ? 'with' : 'without'} a runner, Next and the contents follow the route to its end`, async ({
    page,
    runner,
  }) => {
    await follow(page, hasRunner ? runner.at('/') : runner.origin);
    await expect(tick(page)).toHaveCount(hasRunner ? 0 : 1);
    await expect(inContents(page, 'basics/long')).toHaveAttribute('data-route', 'on');
    await expect(inContents(page, 'basics/trouble')).toContainText('not on your route');
    for (const path of ['long/', 'long-end/', 'output/#_top']) {
      await next(page).click();
      await expect(page).toHaveURL(`${runner.origin}/basics/${path}`);
      await expect(page.locator('.kfs-place')).toContainText('A tour: page');
    }
    await expect(next(page)).toContainText('Your route ends here');
    await expect(page.locator('a[rel="prev"]')).toHaveAttribute('href', '/basics/long-end/');
    await page.goto(`${runner.origin}/basics/trouble/`);
    await expect(page.locator('.kfs-place')).toContainText('this page is beside your route');
    await expect(next(page)).toHaveAttribute('href', '/basics/long/');
    await expectAccessible(page);
  });

test('a tick is done by you, in each tab, after a reload, on the cover, and on another route', async ({
  page,
  runner,
}) => {
  await follow(page, runner.origin);
  const other = await page.context().newPage();
  await other.goto(page.url());
  await tick(page).check();
  await page.reload();
  for (const tab of [page, other]) {
    await expect(tab.getByRole('checkbox', { name: 'Done by you' })).toBeChecked();
    await expect(inContents(tab, 'basics/files')).toContainText('done by you');
    await expect(tab.getByRole('progressbar')).toHaveAttribute('value', '1');
    await expect(tab.locator('.kfs-place, .book-contents, footer').getByText('proven')).toHaveCount(0);
  }
  await expectAccessible(page);
  await page.goto(runner.origin);
  await expect(page.locator('.how-far')).toHaveText('A tour: 1 of 4 pages done by you');
  await expect(page.getByRole('link', { name: 'Continue: Long' })).toHaveAttribute('href', '/basics/long/');
  await page.getByRole('link', { name: 'The short way', exact: true }).click();
  await expect(other.locator('.kfs-place')).toContainText('The short way: page 1 of 1. 1 done by you.');
  await tick(other).uncheck();
  await expect(tick(page)).not.toBeChecked();
});

test("opening a page doesn't write the ticks, which another tab may be changing", async ({
  page,
  runner,
}) => {
  await follow(page, runner.origin);
  await tick(page).check();
  await page.addInitScript(() => {
    const { setItem } = Storage.prototype;
    Storage.prototype.setItem = function (key, value) {
      setItem.call(sessionStorage, 'written', `${sessionStorage.getItem('written')} ${key}=${value}`);
      setItem.call(this, key, value);
    };
  });
  await next(page).click();
  const written = () => page.evaluate(() => sessionStorage.getItem('written'));
  await expect.poll(written).toContain('last');
  expect(await written()).not.toContain('done');
});

test('Begin chooses the first route, and the cover then continues at the last page', async ({
  page,
  runner,
}) => {
  await page.goto(runner.origin);
  await expect(page.locator('.how-far')).toBeAttached();
  await page.getByRole('link', { name: 'Begin: The short way' }).click();
  await expect(next(page)).toContainText('Your route ends here');
  await follow(page, runner.origin);
  await next(page).click();
  await expect(page.locator('.kfs-place')).toContainText('page 2 of 4');
  await page.goto(runner.origin);
  await expect(page.getByRole('link', { name: 'Continue: Long' })).toBeVisible();
});

test('damaged or full storage leaves a plain book', async ({ page, runner }) => {
  await page.goto(`${runner.origin}/basics/files/`);
  for (const text of ['["basics', 'null', '"gone"', '7']) {
    for (const name of ['route', 'last', 'done'])
      await page.evaluate(({ key, text }) => localStorage.setItem(key, text), {
        key: `kfs.reader:/:${name}`,
        text,
      });
    await page.reload();
    await expect(tick(page)).not.toBeChecked();
    await expect(next(page)).toHaveAttribute('href', '/basics/trouble/');
  }
  await page.addInitScript(() => {
    Storage.prototype.setItem = key => {
      if (key.startsWith('kfs.')) throw new DOMException('refused', 'QuotaExceededError');
    };
  });
  await page.reload({ waitUntil: 'networkidle' });
  await expect(tick(page)).toHaveCount(0);
  await page.goto(runner.origin, { waitUntil: 'networkidle' });
  await expect(page.getByRole('button', { name: 'Follow this route' })).toHaveCount(0);
  await page.getByRole('link', { name: 'Begin: The short way' }).click();
  await expect(next(page)).toHaveAttribute('href', '/basics/trouble/');
});

test("Run chapter leaves out what the runner's route does", async ({ page, runner }) => {
  const lesson = '```sh show="aside" on="workstation" optional="lesson"\nid\n```\n\n';
  await runner.down();
  runner.edit('basics/041-long-end.mdx', '```sh step', `${lesson}\`\`\`sh step`);
  await runner.up();
  expect((await runner.kfs('route', 'tour')).exitCode).toBe(0);
  await page.goto(runner.at('/basics/long-end/'));
  await page.getByRole('button', { name: 'Run chapter' }).click();
  await expect(page.locator('kfs-chapter')).toContainText('Ran Long: 2 passed.');
  await expect(rowOf(page, 'aside')).toHaveAttribute('data-status', 'todo');
});
